import { expect, it } from 'vitest';
import { faultBands } from './fault-bands.ts';

/** Where the name of a lane ends, whose only bar is too short for it. */
function endOfName(left: number, from: number): number {
  const band = { name: 'partition', colour: '#E9DCA0', targets: [], from, to: from + 2 };
  const { markup } = faultBands([band], { left, right: 400, top: 0, bottom: 50, x: (time) => time });
  return Number(/<text x="([\d.-]+)"[^>]*"end"[^>]*>partition</.exec(markup)?.[1]);
}

it("a lane's name is in the margin, or else beside its bar, but never outside of the picture", () => {
  expect(endOfName(120, 200)).toBe(112);
  expect(endOfName(10, 200)).toBe(192);
  expect(endOfName(10, 20)).toBeGreaterThan(22 + 'partition'.length * 6);
});

it('a bar names all its nodes or none of them', () => {
  const labels = [...Array(120).keys()].map((to) => {
    const band = { name: 'kill', colour: '#E9DCA0', targets: ['n2', 'n3', 'n5'], from: 0, to };
    const { markup } = faultBands([band], { left: 0, right: 400, top: 0, bottom: 50, x: (time) => time });
    return /([^>]*)<\/text><\/g>/.exec(markup)?.[1];
  });
  expect([...new Set(labels)]).toEqual(['', 'n2,3,5', 'n2 n3 n5', 'kill n2 n3 n5']);
});
