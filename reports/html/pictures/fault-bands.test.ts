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
