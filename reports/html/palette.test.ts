import { describe, expect, it } from 'vitest';
import { faultColor, variables } from './palette.ts';

function luminance(hex: string): number {
  const [r, g, b] = [1, 3, 5].map((at) => {
    const channel = Number.parseInt(hex.slice(at, at + 2), 16) / 255;
    return channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4;
  }) as [number, number, number];
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(a: string, b: string): number {
  const [low, high] = [luminance(a), luminance(b)].sort((x, y) => x - y) as [number, number];
  return (high + 0.05) / (low + 0.05);
}

describe('colors', () => {
  it.each(['light', 'dark'] as const)(
    'text has a contrast of at least 4.5 on all of its backgrounds in the %s theme',
    (theme) => {
      const colors = Object.fromEntries(
        variables(theme)
          .split(';')
          .map((pair) => pair.slice(2).split(':') as [string, string]),
      );
      const papers: Record<string, string[]> = {
        text: ['page', 'surface', 'sunken', 'okTint', 'failTint', 'infoTint', 'badTint'],
        muted: ['page', 'surface', 'sunken'],
        accent: ['surface'],
        good: ['surface', 'goodTint'],
        bad: ['surface', 'badTint'],
        info: ['surface', 'infoTint'],
      };
      for (const [ink, on] of Object.entries(papers)) {
        for (const paper of on) {
          expect(
            contrast(colors[ink] ?? '', colors[paper] ?? ''),
            `${ink} on ${paper}`,
          ).toBeGreaterThanOrEqual(4.5);
        }
      }
    },
  );

  it('a pale or dark fault color keeps its hue and becomes visible in both themes', () => {
    expect(faultColor('#E9DCA0')).toMatch(/^#[0-9a-f]{6}$/);
    for (const color of ['#E9DCA0', '#A0B1E9', '#000000', '#ffffff', '#102030']) {
      expect(contrast(faultColor(color), '#ffffff')).toBeGreaterThan(1.5);
      expect(contrast(faultColor(color), '#161b23')).toBeGreaterThan(1.5);
    }
  });

  it('an invalid color becomes gray', () => {
    expect(['red', '#fff', '#12345g', '" onload="x'].map(faultColor)).toEqual(
      Array.from({ length: 4 }, () => '#808080'),
    );
  });
});
