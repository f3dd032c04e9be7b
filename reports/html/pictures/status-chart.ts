// A chart of one counter that the nodes reported, such as the term, with the faults.

import { countText } from '../../text/safe-text.ts';
import { type Html, html } from '../escape.ts';
import type { LineLook } from '../legend.ts';
import { paint } from '../palette.ts';
import { lanesHeight } from './fault-bands.ts';
import { pathData, picture, place, ticks, timeGrid } from './time-axis.ts';
import { bandsInView, isInView, type TimeView } from './time-view.ts';
import { type Scale, valueGrid } from './value-lines.ts';

/** `isJoined`: the line continues from the previous point. */
export type StatusPoint = readonly [time: number, value: number, isJoined: boolean, hasDot: boolean];

export interface StatusChart {
  readonly kind: 'status';
  readonly label: string;
  /** The value jumps instead of rising steadily. */
  readonly isStepped: boolean;
  readonly lines: readonly (LineLook & { readonly points: readonly StatusPoint[] })[];
  /** The times of violations. */
  readonly violations: readonly number[];
}

const plotHeight = 150;

export function statusChart({ label, isStepped, lines, violations }: StatusChart, view: TimeView): Html {
  // The neighbors of the range are drawn at its edges, so that a line crosses it even between two samples.
  const shown = lines.map(({ points }) =>
    points.filter(([time], i) => isInView(view, points[i - 1]?.[0] ?? time, points[i + 1]?.[0] ?? time)),
  );
  const values = shown.flat().map(([, value]) => value);
  const low = values.reduce((a, b) => Math.min(a, b), values[0] ?? 0);
  const high = values.reduce((a, b) => Math.max(a, b), low + 1);
  const top = 14 + lanesHeight(view.bands);
  const bottom = top + plotHeight;
  const x: Scale = (time) => place(view.axis.x(time));
  const y: Scale = (value) => place(bottom - 8 - ((value - low) / (high - low)) * (plotHeight - 16));
  const marks = ticks(low, high, Math.min(4, high - low)).map((value) => [value, countText(value)] as const);
  const drawn = lines.map(({ stroke, dash }, line) => {
    // Nodes usually agree, so each line is shifted a little to keep it visible.
    const shift = (line - (lines.length - 1) / 2) * Math.min(2.5, 10 / lines.length);
    const at = (time: number, value: number): string => `${x(time)} ${place(y(value) + shift)}`;
    const points = shown[line] ?? [];
    const path = points.map(([time, value, isJoined], i) =>
      isJoined && i > 0 ? `${isStepped ? `H${x(time)}` : ''}L${at(time, value)}` : `M${at(time, value)}h.1`,
    );
    const dots = points.flatMap(([time, value, , hasDot]) =>
      hasDot && isInView(view, time) ? `M${at(time, value)}h.1` : [],
    );
    return html`<g fill="none" stroke-linecap="round" ${paint({ stroke })}><path d="${pathData(path)}" stroke-width="1.8" stroke-dasharray="${dash}"/><path d="${pathData(dots)}" stroke-width="6"/></g>`;
  });
  const broken = violations
    .filter((time) => isInView(view, time))
    .map((time) => `M${x(time)} ${top}V${bottom}`);
  return picture(
    label,
    view.axis.width,
    bottom + 24,
    html`${timeGrid(view.axis, top, bottom)}${bandsInView(view, 4, bottom)}
${valueGrid(marks, y, view.axis)}${drawn}<path d="${pathData(broken)}" fill="none" stroke-width="1.5" ${paint({ stroke: 'bad' })}/>`,
  );
}
