import { expect, it } from 'vitest';
import { hueOf, withDistinctColors } from './distinct-colors.ts';
import { stateLooks } from './pictures/nodes-picture.ts';

it('faults with similar colors get different hues, and others keep theirs', () => {
  const given = ['#A0E9E3', '#E9A4A0', '#99F2E2', '#A0E9E3'];
  const colors = withDistinctColors(given.map((colour) => ({ colour }))).map(({ colour }) => colour);
  expect(colors.slice(0, 2)).toEqual(given.slice(0, 2));
  const hues = colors.map(hueOf).sort((a, b) => a - b);
  for (let i = 1; i < hues.length; i++) expect(hues[i]! - hues[i - 1]!).toBeGreaterThan(20);
});

it('no two node states share a color', () => {
  const looks = Object.values(stateLooks);
  expect(new Set(looks.flatMap(({ fill, stroke }) => [fill, stroke])).size).toBe(2 * looks.length);
});
