// Plots values per time window as lines, with a grid.

import { durationText } from '../../../checkers/time-text.ts';
import type { Window } from '../../model/operations/time-windows.ts';
import { countText } from '../../text/safe-text.ts';
import { type Html, html } from '../escape.ts';
import type { LineLook } from '../legend.ts';
import { paint } from '../palette.ts';
import { pathData, place, type TimeAxis, ticks } from './time-axis.ts';

export type Scale = (value: number) => number;

export type ValueIn = (window: Window) => number | undefined;

/** Path data through the middles of windows, interrupted at windows without a value. */
export function lineData(windows: readonly Window[], valueIn: ValueIn, x: Scale, y: Scale): Html {
  let isPenDown = false;
  return pathData(
    windows.map((window) => {
      const value = valueIn(window);
      const at = value === undefined ? '' : `${place(x((window.from + window.to) / 2))} ${y(value)}`;
      // A single window between two gaps would be a line of length 0, which is invisible.
      const command = value === undefined ? '' : isPenDown ? `L${at}` : `M${at}h.1`;
      isPenDown = value !== undefined;
      return command;
    }),
  );
}

/** Horizontal lines with their values on the left. */
export function valueGrid(
  marks: readonly (readonly [value: number, text: string])[],
  y: Scale,
  { left, right }: { readonly left: number; readonly right: number },
): Html {
  return html`<path d="${marks.map(([value]) => `M${left} ${y(value)}H${right}`).join('')}" fill="none" ${paint({ stroke: 'grid' })}/>
<g font-size="11" text-anchor="end" ${paint({ fill: 'muted' })}>${marks.map(([value, text]) => html`<text x="${left - 8}" y="${y(value) + 4}">${text}</text>`)}</g>`;
}

export interface PlottedLine extends LineLook {
  readonly windows: readonly Window[];
  readonly valueIn: ValueIn;
}

/**
 * Draws lines on a value grid that rises `height` pixels from `bottom`. `points` are drawn under the lines.
 */
export function plot(
  lines: readonly Omit<PlottedLine, 'text'>[],
  { share, marks }: ValueScale,
  { x, left, right }: Pick<TimeAxis, 'x' | 'left' | 'right'>,
  { bottom, height }: { readonly bottom: number; readonly height: number },
  points?: (y: Scale) => Html,
): Html {
  const y: Scale = (value) => place(bottom - share(value) * height);
  return html`${valueGrid(marks, y, { left, right })}
${points?.(y)}
${lines.map(({ windows, valueIn, stroke, dash }) => html`<path d="${lineData(windows, valueIn, x, y)}" fill="none" stroke-width="1.8" stroke-linejoin="round" stroke-dasharray="${dash}" ${paint({ stroke })}/>`)}`;
}

export interface ValueScale {
  /** The share of the height at which a value is drawn, from 0 at the bottom to 1. */
  readonly share: Scale;
  readonly marks: readonly (readonly [value: number, text: string])[];
}

export function rateScale(highest: number): ValueScale {
  const max = Math.max(1, highest);
  return {
    share: (perSecond) => perSecond / max,
    marks: ticks(0, max, 4).map((value) => [value, `${countText(value)} /s`]),
  };
}

/** Logarithmic, for latencies in nanoseconds. */
export function latencyScale(min = 1e6, max = 1e7): ValueScale {
  const from = Math.floor(Math.log10(min));
  const to = Math.max(from + 1, Math.ceil(Math.log10(max)));
  return {
    share: (nanos) => (Math.log10(Math.max(nanos, 10 ** from)) - from) / (to - from),
    marks: Array.from({ length: to - from + 1 }, (_, i) => [
      10 ** (from + i),
      durationText(10 ** (from + i)),
    ]),
  };
}
