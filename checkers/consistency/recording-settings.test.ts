// Settings such as an unknown initial value count for weaker guarantees as they do for linearizability.

import { expect, it } from 'vitest';
import { budget, type CheckResult, type Validity } from '../checker.ts';
import { guarantees } from '../guarantees.ts';
import { History, type NewOp } from '../history/history.ts';
import { isLinearizable } from '../linearizability/check.ts';
import { modelNamed } from '../objects/registry.ts';
import { randomNumbers } from '../random-numbers.ts';
import { sampleSize } from '../sample-size.fixture.ts';
import { historyOf, randomOperations, type SmallOperation } from './every-explanation.fixture.ts';
import { keepsLevel } from './keeps-level.ts';
import type { ObjectKind } from './object-kind.ts';
import type { RecordingSettings } from './objects.ts';

const count = sampleSize(15, 75, 3_000);

/** Many of these small histories keep a guarantee, but have too few writes that a read followed. */
function validityOf({ validity, summary }: CheckResult): Validity {
  return /^(?:nothing to check|too little was checked)/.test(summary) ? 'valid' : validity;
}

function textOf(seed: number, history: History, settings: RecordingSettings): string {
  return [`seed ${seed} ${JSON.stringify(settings)}`, ...[...history].map((op) => JSON.stringify(op))].join(
    '\n',
  );
}

/** Registers start with a value that is written later in some histories, and with the fixture's value in others. */
function withStart(operations: readonly SmallOperation[], seed: number): SmallOperation[] {
  const start = seed % 3 === 0 ? 0 : 1 + (seed % 4);
  return operations.map((each) => ({
    ...each,
    ...(each.from === 0 ? { from: start } : {}),
    ...(each.f === 'read' && each.seen?.[0] === 0 ? { seen: [start] } : {}),
  }));
}

/** Some reads return nothing, as of an unknown value. */
function withNilReads(history: History, random: () => number): History {
  return History.of(
    [...history].map((op): NewOp => {
      const { value, ...rest } = op;
      const isLost = op.f === 'read' && op.type === 'ok' && random() < 0.3;
      return isLost || value === undefined ? rest : { ...rest, value };
    }),
  );
}

it.each(['register', 'set', 'list'] as const)(
  'a linearizable %s keeps every guarantee',
  async (kind: ObjectKind) => {
    const model = modelNamed(kind === 'register' ? 'cas-register' : kind)!;
    let linearizable = 0;
    for (let seed = 1; seed <= count; seed++) {
      const random = randomNumbers(seed);
      const settings: RecordingSettings = {
        ...(kind === 'register' && random() < 0.7 ? { initial: 'unknown' } : {}),
        nilReads: random() < 0.5 ? 'unknown' : 'absent',
        areClientsUnknown: random() < 0.5,
      };
      const operations = randomOperations(seed, kind, 6);
      const whole = historyOf(kind === 'register' ? withStart(operations, seed) : operations, kind);
      const history = settings.nilReads === 'unknown' ? withNilReads(whole, random) : whole;
      const start = settings.initial === 'unknown' ? model.makeFromUnknown!() : model.make();
      if (!(await isLinearizable(history, start, budget({}), settings))) continue;
      linearizable++;
      const text = textOf(seed, history, settings);
      for (const level of guarantees) {
        const validity = validityOf(await keepsLevel(model.name, level, settings).check(history, budget({})));
        expect(validity, `${level}\n${text}`).toBe('valid');
      }
    }
    expect(linearizable).toBeGreaterThan(count / 10);
  },
);

/** Whether some order of the operations respects each client's order, if every register starts with one of these values. */
function hasOrder(
  rest: readonly SmallOperation[],
  state: Readonly<Record<string, number | undefined>>,
): boolean {
  if (rest.length === 0) return true;
  return rest.some((next) => {
    if (rest.some(({ process, invoked }) => process === next.process && invoked < next.invoked)) return false;
    const others = rest.filter((each) => each !== next);
    if (!next.isKnown && hasOrder(others, state)) return true;
    const needed = next.isKnown ? (next.seen?.[0] ?? next.from) : next.from;
    if (needed !== undefined && state[next.key] !== needed) return false;
    return hasOrder(others, next.value === undefined ? state : { ...state, [next.key]: next.value });
  });
}

it('finds the violations that no initial value explains', async () => {
  const found = { valid: 0, invalid: 0, unknown: 0 };
  for (let seed = 1; seed <= count; seed++) {
    const operations = withStart(randomOperations(seed, 'register', 6), seed);
    const history = historyOf(operations, 'register');
    const checker = keepsLevel('cas-register', 'sequential', { initial: 'unknown' });
    const validity = validityOf(await checker.check(history, budget({})));
    found[validity]++;
    const starts = [undefined, 0, 1, 2, 3, 4, 5, 6, 7];
    const holds = starts.some((x) => starts.some((y) => hasOrder(operations, { x, y })));
    const text = textOf(seed, history, {});
    if (validity !== 'unknown') expect(validity, text).toBe(holds ? 'valid' : 'invalid');
  }
  expect(found.invalid).toBeGreaterThan(count / 20);
  expect(found.unknown).toBeLessThan(count / 20);
});
