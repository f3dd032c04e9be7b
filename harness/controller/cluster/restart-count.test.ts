import { expect, it } from 'vitest';
import { countedExits } from './restart-count.ts';

const every = (ms: number, length: number) => Array.from({ length }, (_, i) => i * ms);

it('counts each exit of a node that stays up in between', () => {
  expect(countedExits(every(11_000, 20))).toBe(20);
});

it('counts ten exits in an outage of a minute, since nine delays add up to 51 s and ten to 102 s', () => {
  expect(countedExits(every(100, 600))).toBe(10);
});
