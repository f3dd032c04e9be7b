import { expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { type Occasion, StrikeChooser } from './strikes.ts';

const occasion: Occasion = {
  situation: 'vote',
  sides: ['before', 'after'],
  faults: ['partition', 'power', 'hold'],
  preferred: [],
  hasMessage: true,
  purpose: 'request',
};

function choose(count: number, changes: Partial<Occasion> = {}) {
  const [chooser, random] = [new StrikeChooser(), Stream.of(1).source()];
  return Array.from({ length: count }, () => chooser.choose({ ...occasion, ...changes }, random));
}

const needsOf = (choices: ReturnType<typeof choose>) =>
  new Set(choices.map((choice) => choice?.kind.needs.join()));

it('repeats its most likely strike less often than chance would', () => {
  const isolations = (choices: ReturnType<typeof choose>) =>
    choices.filter((choice) => choice?.kind.weights[1] === 10).length;
  const first = Array.from({ length: 200 }, (_, seed) =>
    new StrikeChooser().choose(occasion, Stream.of(seed).source()),
  );
  expect(isolations(choose(200))).toBeLessThan(0.75 * isolations(first));
});

it('holds only a message that has not left', () => {
  const holds = choose(200).filter((choice) => choice?.kind.needs.includes('hold'));
  expect(new Set(holds.map((choice) => choice?.when))).toEqual(new Set(['before']));
  expect(needsOf(choose(200, { sides: ['after'] }))).not.toContain('hold');
  expect(needsOf(choose(200, { hasMessage: false }))).not.toContain('hold');
});

it('only crashes a node at a sync', () => {
  expect(needsOf(choose(50, { purpose: 'sync' }))).toEqual(new Set(['power', 'partition,power']));
  expect(choose(1, { purpose: 'sync', faults: ['partition'] })).toEqual([undefined]);
});

it('takes a preferred fault first', () => {
  expect(needsOf(choose(20, { preferred: ['hold'] }))).toEqual(new Set(['hold']));
});
