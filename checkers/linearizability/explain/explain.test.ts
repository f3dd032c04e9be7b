// The explanation of each known violation pattern of registers.

import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Counterexample } from '../../counterexample.ts';
import { History } from '../../history/history.ts';
import { casRegister, strictCasRegister } from '../../objects/register/cas-register-model.ts';
import { check } from '../check.ts';
import { scripted } from '../testing/history-script.fixture.ts';

/** Uses three milliseconds per line, because one millisecond per line means that the history has no times. */
async function explained(script: string, model = casRegister(), factor = 3): Promise<Counterexample> {
  const history = History.of([...scripted(script)].map((op) => ({ ...op, time: op.time * factor + 5 })));
  const { counterexamples = [] } = await check(history, model, budget({}));
  const [first] = counterexamples;
  if (first === undefined) throw new Error('no counterexample');
  for (const line of [first.sentence, ...first.observed, ...first.because])
    expect(line).not.toMatch(/undefined|NaN|Infinity/u);
  return first;
}

const cases: readonly (readonly [name: string, script: string, shape: string, sentence: string])[] = [
  [
    'a stale read',
    `
      0 @n1 invoke k3: write 1
      0 @n1 ok k3: write 1
      1 @n1 invoke k3: write 2
      2 @n3 invoke k3: read
      1 @n1 ok k3: write 2
      2 @n3 ok k3: read 1
      4 @n2 invoke k3: read
      4 @n2 ok k3: read 1
      0 @n1 invoke k3: read
      0 @n1 ok k3: read 2`,
    'stale-read',
    'stale read on key k3: n2 read 1 and missed the write of 2 that n1 had acknowledged 6 ms earlier',
  ],
  [
    'a stale read of a value whose write is unknown, but had been seen',
    `
      0 invoke k3: write 1
      0 info k3: write 1
      1 invoke k3: read
      1 ok k3: read 1
      1 invoke k3: write 2
      1 ok k3: write 2
      2 invoke k3: read
      2 ok k3: read 1`,
    'stale-read',
    'stale read on key k3: process 2 read 1 and missed the write of 2 that process 1 had completed 3 ms earlier, which may be lost: no later read returned it',
  ],
  [
    'a stale read of a value that a cas had changed',
    `
      0 invoke k3: write 1
      1 invoke k3: cas [1,2]
      1 ok k3: cas [1,2]
      2 invoke k3: read
      2 ok k3: read 1
      0 ok k3: write 1`,
    'stale-read',
    'stale read on key k3: process 2 read 1 and missed the cas from 1 to 2 that process 1 had completed 3 ms earlier, which may be lost: no later read returned it',
  ],
  [
    'a write that is never seen',
    `
      0 invoke k3: write 1
      0 ok k3: write 1
      1 invoke k3: write 2
      1 ok k3: write 2
      2 invoke k3: read
      2 ok k3: read 1
      3 invoke k3: read
      3 ok k3: read 1`,
    'lost-write',
    'lost write on key k3: process 2 read 1, and the write of 2 that process 1 had completed 3 ms earlier is gone',
  ],
  [
    'a write that is gone from the node that had it',
    `
      0 @n1 invoke k3: write 1
      0 @n1 ok k3: write 1
      1 @n1 invoke k3: write 2
      1 @n1 ok k3: write 2
      2 @n2 invoke k3: read
      2 @n2 ok k3: read 2
      3 @n2 invoke k3: read
      3 @n2 ok k3: read 1`,
    'lost-write',
    'lost write on key k3: n2 read 1, and the write of 2 that n1 had acknowledged 9 ms earlier is gone',
  ],
  [
    'a write that a cas did not find',
    `
      0 invoke k3: write 1
      0 ok k3: write 1
      1 invoke k3: write 2
      1 ok k3: write 2
      2 invoke k3: cas [1,3]
      2 ok k3: cas [1,3]
      3 invoke k3: read
      3 ok k3: read 3`,
    'lost-write',
    'lost write on key k3: process 2 changed the value from 1 to 3, and the write of 2 that process 1 had completed 3 ms earlier is gone',
  ],
  [
    'a stale read, and no lost write, where newer values were seen',
    `
      0 invoke k3: write 1
      0 ok k3: write 1
      1 invoke k3: write 2
      1 ok k3: write 2
      2 invoke k3: read
      2 ok k3: read 1
      1 invoke k3: write 3
      1 ok k3: write 3
      3 invoke k3: read
      3 ok k3: read 3
      2 invoke k3: read
      2 ok k3: read 1`,
    'stale-read',
    'stale read on key k3: process 2 read 1 and missed the write of 2 that process 1 had completed 3 ms earlier',
  ],
  [
    'a value written only later',
    `
      1 invoke k3: read
      1 ok k3: read 7
      2 invoke k3: write 7
      2 ok k3: write 7`,
    'never-written',
    'value never written on key k3: process 1 read 7, but 7 was written only later',
  ],
  [
    'a failed cas that took effect',
    `
      0 invoke k3: write 1
      0 ok k3: write 1
      1 invoke k3: cas [1,2]
      1 fail k3: cas [1,2]
      2 invoke k3: read
      2 ok k3: read 2`,
    'failed-took-effect',
    'failed operation took effect on key k3: process 2 read 2, though the cas from 1 to 2 by process 1 had failed (refused)',
  ],
  [
    'two successful cas from one value',
    `
      0 invoke k3: write 1
      0 ok k3: write 1
      1 invoke k3: cas [1,2]
      2 invoke k3: cas [1,3]
      1 ok k3: cas [1,2]
      2 ok k3: cas [1,3]`,
    'double-cas',
    'two successful cas from one value on key k3: process 1 changed the value from 1 to 2 and process 2 changed the value from 1 to 3, though the value became 1 only once',
  ],
  [
    'two reads at the same time',
    `
      0 invoke k3: write 1
      1 invoke k3: write 2
      0 ok k3: write 1
      1 ok k3: write 2
      2 @n1 invoke k3: read
      3 @n2 invoke k3: read
      2 @n1 ok k3: read 1
      3 @n2 ok k3: read 2`,
    'reads-disagree',
    'reads disagree on key k3: n1 read 1 while n2 read 2, though no write was changing the value',
  ],
  [
    'several operations',
    `
      0 invoke k3: write 1
      1 invoke k3: write 2
      2 invoke k3: write 1
      0 ok k3: write 1
      1 ok k3: write 2
      2 ok k3: write 1
      3 invoke k3: read
      3 ok k3: read 1
      4 invoke k3: read
      4 ok k3: read 2`,
    'reads-disagree',
    'reads disagree on key k3: process 3 read 1, and then process 4 read 2, but only one of the two values can have been written last',
  ],
  [
    'a read that goes back behind another',
    `
      0 @n1 invoke k3: write 1
      0 @n1 ok k3: write 1
      1 @n2 invoke k3: write 2
      2 @n2 invoke k3: read
      2 @n2 ok k3: read 2
      3 @n3 invoke k3: read
      3 @n3 ok k3: read 1`,
    'reads-backwards',
    'reads going backwards on key k3: n3 read 1, although 3 ms earlier n2 had read 2, which is newer',
  ],
  [
    'a cas that found what it expects',
    `
      0 invoke k3: write 1
      0 ok k3: write 1
      1 @n1 invoke k3: cas [1,2]
      1 @n1 fail k3: cas [1,2] found 1`,
    'other',
    'impossible result on key k3: n1 failed the cas from 1 to 2 because it found 1, though that is the expected value',
  ],
];

describe('the explanation of a register violation', () => {
  it('holds for both orders of two writes that overlapped, the likely one first', async () => {
    const { because } = await explained(`
      2 invoke k1: write 57
      1 invoke k1: write 56
      1 ok k1: write 56
      2 ok k1: write 57
      1 invoke k1: read
      1 ok k1: read 56
      2 invoke k1: read
      2 ok k1: read 57`);
    expect(because.slice(1)).toEqual([
      'if 56 was written first (by operation 1), 57 had replaced it before the read of 56 (operation 4) began',
      'if 57 was written first (by operation 0), 56 had replaced it before the read of 57 (operation 6) began',
    ]);
  });

  it.each(cases)('%s', async (_, script, shape, sentence) => {
    const found = await explained(script);
    expect([found.shape, found.sentence]).toEqual([shape, sentence]);
  });

  it('covers a cas that failed because of the value although the value was the expected one', async () => {
    const script = '0 invoke write 1\n0 ok write 1\n1 invoke cas [1,2]\n1 fail cas [1,2] unmatched';
    expect(await explained(script, strictCasRegister())).toMatchObject({
      shape: 'failed-cas',
      sentence:
        'spurious cas failure: process 1 failed the cas from 1 to 2, though the value was 1 throughout',
    });
  });

  it('comes with all details of the counterexample', async () => {
    expect(await explained(cases[0]?.[1] ?? '')).toMatchObject({
      key: 'k3',
      observed: [
        '0.006 s to 0.012 s: process 1 (at n1) wrote 2 (operation 2)',
        '0.018 s to 0.021 s: process 4 (at n2) read 1 (operation 6)',
      ],
      because: [
        'the write of 2 (operation 2) comes before the read of 1 (operation 6), because it had completed at 0.012 s and the other began at 0.018 s',
        'only operation 0 wrote 1, and it took effect before the write of 2 (operation 2) began at 0.006 s',
        'the newer value was not lost: operation 8 found 2 later',
      ],
      operations: [{ id: 2, completedAt: 4 }, { id: 6 }],
      culprit: 6,
      longestOrder: [2],
      deadEnds: [
        {
          order: [2],
          stateBefore: '2',
          remaining: [{ id: 6, why: 'it read 1 where the value was 2' }],
          remainingNotListed: 0,
        },
      ],
      operationsBefore: 5,
    });
  });
});

it('takes a write for lost only if it was not replaced before it was missed', async () => {
  const after = (last: number): string => `
    0 invoke k3: write 1
    0 ok k3: write 1
    1 invoke k3: write 2
    1 ok k3: write 2
    1 invoke k3: write 3
    1 ok k3: write 3
    2 invoke k3: read
    2 ok k3: read 1
    3 invoke k3: read
    3 ok k3: read 1
    2 invoke k3: read
    2 ok k3: read ${last}`;
  expect((await explained(after(3), casRegister(), 200)).sentence).toBe(
    'stale read on key k3: process 2 read 1 and missed the write of 2 that process 1 had completed 600 ms earlier',
  );
  expect((await explained(after(1), casRegister(), 200)).shape).toBe('lost-write');
});
