// Rounding the times of a table must never cause a violation. Tested with calls of a correct register and times rounded down to
// milliseconds.

import { Buffer } from 'node:buffer';
import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { check } from '../../linearizability/check.ts';
import { randomNumbers } from '../../linearizability/testing/random-history.fixture.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { sampleSize } from '../../sample-size.fixture.ts';
import { readForConversion } from '../read-history-file.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 7_000_000);

interface Call {
  readonly client: number;
  readonly key: string;
  readonly written: number | undefined;
  readonly start: number;
  readonly effect: number;
  readonly end: number;
}

/** Sequential calls of three clients, with pauses that are mostly shorter than a millisecond. */
function callsFrom(random: () => number): Call[] {
  return [0, 1, 2].flatMap((client) => {
    let now = random();
    return Array.from({ length: 6 }, (_, at): Call => {
      const start = now;
      const end = start + random() * 1.5;
      now = end + random() * 0.3;
      return {
        client,
        key: random() < 0.7 ? 'x' : 'y',
        written: random() < 0.5 ? client * 10 + at : undefined,
        start,
        effect: start + random() * (end - start),
        end,
      };
    });
  });
}

function tableOf(calls: readonly Call[]): string {
  const values = new Map<string, number>();
  const rows = calls
    .toSorted((a, b) => a.effect - b.effect)
    .map(({ client, key, written, start, end }) => {
      if (written !== undefined) values.set(key, written);
      const f = written === undefined ? 'read' : 'write';
      return [client, f, key, values.get(key) ?? '', Math.floor(start), Math.floor(end)].join(',');
    });
  return ['process,f,key,value,start_ms,end_ms', ...rows].join('\n');
}

it('a correct register stays valid if its times are rounded down to milliseconds', async () => {
  for (let seed = firstSeed; seed < firstSeed + sampleSize(40, 300); seed++) {
    const table = tableOf(callsFrom(randomNumbers(seed)));
    const { history } = await readForConversion([Buffer.from(table)], 'h');
    const { validity } = await check(history, casRegister(), budget({ timeMs: 60_000 }));
    expect(validity, `seed ${seed}:\n${table}`).toBe('valid');
  }
});
