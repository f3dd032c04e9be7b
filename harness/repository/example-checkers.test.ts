// The manual's example checkers accept correct concurrent histories, and reject histories from a store that loses data.

import { describe, expect, it } from 'vitest';
import { budget, type Checker } from '../../checkers/checker.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';
import { Stream } from '../core/random.ts';
import { checkerInFile, isWorkload } from '../plan/user-files/workload-file.ts';
import { readPages } from './documents.fixture.ts';

async function exampleChecker(file: string): Promise<Pick<Checker, 'check'>> {
  const block = readPages()
    .flatMap(({ blocks }) => blocks)
    .find((each) => each.file === file);
  const { default: exported } = await import(`data:text/javascript,${encodeURIComponent(block?.text ?? '')}`);
  return (
    isWorkload(exported) ? checkerInFile({ checker: 'custom', file }, exported).checker : exported
  ) as Checker;
}

interface Example {
  readonly file: string;
  readonly write: string;
  readonly read: string;
  readonly result: (written: readonly number[]) => Json;
}

const examples: Example[] = [
  { file: 'kept-adds.mjs', write: 'add', read: 'read', result: (written) => [...written] },
  {
    file: 'highscore.mjs',
    write: 'submit',
    read: 'best',
    result: (written) => (written.length === 0 ? null : Math.max(...written)),
  },
];

/** Five clients whose calls take effect at a random step between invocation and completion. */
function concurrentHistory({ write, read, result }: Example, seed: number, keeps: boolean): History {
  const random = Stream.of(seed).source();
  const written: number[] = [];
  const open = new Map<number, { f: string; value?: Json; isApplied?: true }>();
  const events: NewOp[] = [];
  for (let time = 0; time < 300; time++) {
    const process = random.integer(5);
    const call = open.get(process);
    if (call === undefined) {
      const next = random.next() < 0.5 ? { f: write, value: time } : { f: read };
      open.set(process, next);
      events.push({ type: 'invoke', process, time, ...next });
    } else if (call.isApplied === undefined) {
      if (call.f === write && keeps) written.push(Number(call.value));
      open.set(process, { f: call.f, value: call.value ?? result(written), isApplied: true });
    } else {
      open.delete(process);
      events.push({ type: 'ok', process, time, f: call.f, value: call.value ?? null });
    }
  }
  return History.of(events);
}

describe.each(examples)('$file', (example) => {
  it.each([
    ['valid', true],
    ['invalid', false],
  ])('says %s if the store keeps writes: %s', async (validity, keeps) => {
    const checker = await exampleChecker(example.file);
    for (let seed = 1; seed <= 50; seed++) {
      const result = await checker.check(concurrentHistory(example, seed, keeps), budget({}));
      expect(result.validity, `seed ${seed}: ${result.summary}`).toBe(validity);
    }
  });

  it('says unknown for a history without reads', async () => {
    const checker = await exampleChecker(example.file);
    expect(await checker.check(History.of([]), budget({}))).toMatchObject({ validity: 'unknown' });
  });
});
