// The colors of the page for light and dark themes. SVG shapes have them as attributes, which work without a style sheet, and
// as classes, with which the style sheet follows the user's theme.

import { Html } from './escape.ts';

/** Light and dark variants. Text colors have a contrast of at least 4.5 on `surface`, `page` and their own tint, and marks one of 3. */
const colors = {
  page: ['#f4f6f9', '#0d1117'],
  surface: ['#ffffff', '#161b23'],
  sunken: ['#f0f2f6', '#1d2430'],
  border: ['#d9dee7', '#2d3645'],
  grid: ['#e6eaf0', '#242c39'],
  edge: ['#a9b3c3', '#5a6880'],
  text: ['#161b26', '#e7ebf2'],
  muted: ['#566074', '#9eaabd'],
  accent: ['#2a55c5', '#8fb0ff'],
  ok: ['#3a78c9', '#5f9df0'],
  okTint: ['#dbe8f8', '#1c3557'],
  fail: ['#6c7686', '#98a3b5'],
  failTint: ['#e7eaef', '#303947'],
  info: ['#8f5500', '#e5ac4a'],
  infoMark: ['#c98212', '#e5ac4a'],
  infoTint: ['#fbecd2', '#453312'],
  bad: ['#c4202f', '#ff7b7f'],
  badTint: ['#fde5e6', '#4a1c22'],
  good: ['#13713f', '#56cf8f'],
  goodTint: ['#ddf3e5', '#133a27'],
  violet: ['#7446c9', '#b79aff'],
  violetTint: ['#e9e0fb', '#35265c'],
  teal: ['#0a7f86', '#4fd0d6'],
  tealTint: ['#c9f1f1', '#0f3f43'],
  pink: ['#b8337f', '#f48ac3'],
  pinkTint: ['#fbdcee', '#4d1c38'],
  orangeTint: ['#ffc98a', '#7a4308'],
  yellow: ['#8a7a00', '#d9cb52'],
  yellowTint: ['#fbf7cf', '#37340f'],
} as const;

export type Color = keyof typeof colors;

export function variables(theme: 'light' | 'dark'): string {
  const index = theme === 'light' ? 0 : 1;
  return Object.entries(colors)
    .map(([name, variants]) => `--${name}:${variants[index]}`)
    .join(';');
}

/** A rule for each color as SVG fill and as SVG stroke. */
export function paintRules(): string {
  return Object.keys(colors)
    .map((name) => `.f-${name}{fill:var(--${name})}.s-${name}{stroke:var(--${name})}`)
    .join('\n');
}

export function paint(paints: { fill?: Color; stroke?: Color }): Html {
  const chosen = Object.entries(paints);
  const classes = chosen.map(([part, color]) => `${part.charAt(0)}-${color}`).join(' ');
  const attributes = chosen.map(([part, color]) => `${part}="${colors[color][0]}"`).join(' ');
  return new Html(`class="${classes}" ${attributes}`);
}

/**
 * Adapts the color of a fault: the hue stays, and the lightness is changed so that it is visible in both themes. Any input
 * other than `#rrggbb` becomes gray.
 */
export function faultColor(color: string): string {
  if (!/^#[0-9a-f]{6}$/i.test(color)) return '#808080';
  const [red, green, blue] = [1, 3, 5].map((at) => Number.parseInt(color.slice(at, at + 2), 16) / 255) as [
    number,
    number,
    number,
  ];
  const [low, high] = [Math.min(red, green, blue), Math.max(red, green, blue)];
  const lightness = (low + high) / 2;
  const preferred = Math.min(0.58, Math.max(0.44, lightness));
  // Keeps the saturation: distances from gray scale with the range that the lightness allows.
  const chromaRange = (l: number): number => 1 - Math.abs(2 * l - 1);
  const factor = chromaRange(lightness) === 0 ? 0 : chromaRange(preferred) / chromaRange(lightness);
  const channel = (value: number): string =>
    Math.round(255 * Math.min(1, Math.max(0, preferred + (value - lightness) * factor)))
      .toString(16)
      .padStart(2, '0');
  return `#${channel(red)}${channel(green)}${channel(blue)}`;
}
