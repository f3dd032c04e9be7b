// Maps times of the run to positions in a picture, and draws the grid with its labels.

import { durationText, momentText } from '../../../checkers/time-text.ts';
import { Html, html } from '../escape.ts';
import { paint } from '../palette.ts';

/** Pictures of the run over time share these dimensions, so that they are aligned. */
export const frame = { width: 1040, left: 132, right: 1024 } as const;
/** The page's script draws them this way on a phone, so that the whole range is visible without scrolling. */
export const narrowFrame = { width: 340, left: 84, right: 330 } as const;

/** Half the maximum width of a character at a font size of 11 pixels. */
const halfCharacterWidth = 3.3;

/** The share of the width that a compressed wait takes. */
const waitShare = 0.14;

export interface TimeAxis {
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  readonly to: number;
  /** The time from here to the end is compressed. */
  readonly waitFrom: number | undefined;
  readonly left: number;
  readonly right: number;
  /** Of the whole picture. */
  readonly width: number;
  /** The position of a time, clamped to the picture. */
  readonly x: (nanos: number) => number;
  /** The time at a position. */
  readonly timeAt: (x: number) => number;
}

/** `left`: where the rows begin, after their names. */
export function timeAxis(
  from: number,
  to: number,
  {
    left = frame.left,
    right = frame.right,
    width = frame.width,
    waitFrom,
  }: Partial<Pick<TimeAxis, 'left' | 'right' | 'width' | 'waitFrom'>> = {},
): TimeAxis {
  const end = to > from ? to : from + 1_000_000;
  const knee = waitFrom ?? end;
  const kneeX = waitFrom === undefined ? right : right - waitShare * (right - left);
  return {
    from,
    to: end,
    waitFrom,
    left,
    right,
    width,
    x: (nanos) =>
      nanos <= knee || waitFrom === undefined
        ? left + ((Math.min(Math.max(nanos, from), end) - from) / (knee - from)) * (kneeX - left)
        : kneeX + ((Math.min(nanos, end) - knee) / (end - knee)) * (right - kneeX),
    timeAt: (x) =>
      x <= kneeX || waitFrom === undefined
        ? from + ((x - left) / (kneeX - left)) * (knee - from)
        : knee + ((x - kneeX) / (right - kneeX)) * (end - knee),
  };
}

/** A step of 1, 2 or 5 times a power of ten that puts about `preferred` ticks between two values. */
function tickStep(from: number, to: number, preferred: number): number {
  const raw = (to - from) / preferred;
  if (!(raw > 0) || !Number.isFinite(raw)) return 0;
  const power = 10 ** Math.floor(Math.log10(raw));
  return [1, 2, 5, 10].map((factor) => factor * power).find((candidate) => candidate >= raw) ?? raw;
}

/** The round numbers between two values, about `preferred` of them. */
export function ticks(from: number, to: number, preferred: number): number[] {
  const step = tickStep(from, to, preferred);
  if (step === 0) return [from];
  const result: number[] = [];
  for (let i = Math.ceil(from / step - 1e-9); i * step <= to + step * 1e-9; i++) result.push(i * step);
  return result;
}

/** Rounds a coordinate to one decimal, to keep files with thousands of shapes small. */
export function place(value: number): number {
  return Math.round(value * 10) / 10;
}

/**
 * About `preferred` round times between two moments, in nanoseconds. Ticks that are less than a millisecond apart are labeled with
 * their offset from the last whole millisecond: `1.394 s`, `+200 µs`, `+400 µs`.
 */
export function timeMarks(from: number, to: number, preferred: number): { time: number; text: string }[] {
  const seconds = ticks(from / 1e9, to / 1e9, preferred);
  // A single tick gets as many decimals as it would if there were others.
  const step = tickStep(from / 1e9, to / 1e9, preferred) || 1;
  const decimals = Math.min(9, Math.max(0, -Math.floor(Math.log10(step) + 1e-9)));
  return seconds.map((s, i) => {
    const time = Math.round(s * 1e9);
    if (decimals <= 3) return { time, text: momentText(time, decimals) };
    const offset = time % 1e6;
    const whole = i === 0 || offset === 0 ? momentText(time - offset) : '';
    return { time, text: `${whole} ${offset === 0 ? '' : `+${offset / 1e3} µs`}`.trim() };
  });
}

/** Vertical grid lines from `top` to `bottom` with the times below them. A compressed wait is shaded, and labeled with its length. */
export function timeGrid(axis: TimeAxis, top: number, bottom: number, width = axis.width): Html {
  const { from, to, waitFrom, left, right } = axis;
  const kneeX = axis.x(waitFrom ?? to);
  const label = waitFrom === undefined ? '' : `${durationText(to - waitFrom)} wait`;
  const labelX = Math.min((kneeX + right) / 2, width - 2 - label.length * halfCharacterWidth);
  // A phone has room for few labels, but a long range has short ones, which can stand closer together.
  const spacing = right - left < 300 && to - from > 1e9 ? 46 : 74;
  const marks = timeMarks(from, waitFrom ?? to, Math.max(2, Math.floor((kneeX - left) / spacing)))
    .map(({ time, text }) => ({ x: axis.x(time), text }))
    .filter(
      ({ x, text }) => label === '' || labelX - x > (label.length + text.length + 1) * halfCharacterWidth,
    );
  const grid = gridLines(marks, { top, bottom, width });
  if (waitFrom === undefined) return grid;
  return html`<g data-wait><title>The wait from ${momentText(waitFrom, 1)} to ${momentText(to, 1)} is compressed</title><rect x="${place(kneeX)}" y="${top}" width="${place(right - kneeX)}" height="${place(bottom - top)}" fill-opacity="0.5" ${paint({ fill: 'grid' })}/><path d="M${place(kneeX)} ${top}V${bottom}" stroke-dasharray="2 3" ${paint({ stroke: 'muted' })}/><text x="${place(labelX)}" y="${bottom + 15}" font-size="11" font-style="italic" text-anchor="middle" ${paint({ fill: 'muted' })}>${label}</text></g>${grid}`;
}

export function gridLines(
  marks: readonly { readonly x: number; readonly text: string }[],
  { top, bottom, width }: { readonly top: number; readonly bottom: number; readonly width: number },
): Html {
  const lines = marks.map(({ x }) => `M${place(x)} ${top}V${bottom}`).join('');
  return html`<path d="${lines}" fill="none" ${paint({ stroke: 'grid' })}/>
<g ${paint({ fill: 'muted' })} font-size="11" text-anchor="middle">${marks.map(({ x, text }) => {
    // The last label is moved to the left if it would be cut off.
    const max = width - 2 - text.length * halfCharacterWidth;
    return html`<text x="${place(Math.min(x, max))}" y="${bottom + 15}">${text}</text>`;
  })}</g>`;
}

/** Pictures up to this width are enlarged if there is room. */
const maxSmallWidth = 640;
const enlargedScale = 1.2;
/** Pictures for a phone are made smaller, but no smaller than this. */
const minScale = 0.72;
/** The width of a section on a desktop screen. */
const contentWidth = 980;

/** An SVG picture in a container that scrolls horizontally if the page is too narrow. `label` describes it for screen readers. */
export function picture(label: string, width: number, height: number, content: Html, isNarrow = false): Html {
  return scrolling(
    label,
    drawing(label, width, height, content, { scale: isNarrow ? minScale : scaleFor(width) }),
  );
}

/**
 * A picture that contains links. If it is only a little too wide for the page, it shrinks instead of scrolling. `rowNames` are drawn
 * over its left edge, and stay in place while it scrolls.
 */
export function linkedPicture(
  label: string,
  width: number,
  height: number,
  content: Html,
  isNarrow: boolean,
  rowNames?: { readonly width: number; readonly content: Html },
): Html {
  const scale = isNarrow ? minScale : Math.max(minScale, Math.min(scaleFor(width), contentWidth / width));
  const main = drawing(label, width, height, content, { scale, role: 'group' });
  if (rowNames === undefined) return scrolling(label, main);
  const names = drawing('Row names', rowNames.width, height, rowNames.content, { scale });
  return scrolling(label, withRowNames(main, names));
}

/** `names` lies over the left edge of `main`, which must leave room for it, and stays in place while that scrolls. */
export function withRowNames(main: Html, names: Html): Html {
  return html`<div class="pinned">${main}<div class="row-names">${names}</div></div>`;
}

/** The background of row names, which hides the bars that scroll behind them. */
export function rowNamesBackground(width: number, top: number, bottom: number): Html {
  return html`<rect y="${top}" width="${place(width)}" height="${bottom - top}" ${paint({ fill: 'surface' })}/>`;
}

function scaleFor(width: number): number {
  return width <= maxSmallWidth ? enlargedScale : 1;
}

/** Draws a picture twice, for a wide screen and for a phone. The page shows the one that fits. */
export function forEachScreen(draw: (isNarrow: boolean) => Html): Html {
  return html`<div class="on-wide">${draw(false)}</div>
<div class="on-narrow">${draw(true)}</div>`;
}

export function scrolling(label: string, content: Html): Html {
  return html`<div class="scroll" tabindex="0" role="group" aria-label="${label} (scrolls sideways)">${content}</div>`;
}

export function drawing(
  label: string,
  width: number,
  height: number,
  content: Html,
  { scale = 1, role = 'img' } = {},
): Html {
  const className = scale > 1 ? 'picture small' : width === frame.width ? 'picture fit' : 'picture';
  return html`<svg class="${className}" role="${role}" aria-label="${label}" viewBox="0 0 ${width} ${height}" width="${place(width * scale)}" height="${place(height * scale)}" font-family="ui-sans-serif, system-ui, sans-serif" font-size="12">${content}</svg>`;
}

/** Path commands as an attribute value. They need no escaping, because they consist only of generated numbers and letters. */
export function pathData(commands: readonly string[]): Html {
  return new Html(commands.join(''));
}
