// Compares the verdicts on histories recorded by others with the known verdicts.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { History, HistoryBuilder } from '../history/history.ts';
import type { Json } from '../json.ts';
import { knownHistories } from '../known-histories.fixture.ts';
import { casRegister, strictCasRegister } from '../objects/register/cas-register-model.ts';
import { check } from './check.ts';

/**
 * Parses lines `INFO  jepsen.util - PROCESS :TYPE :F VALUE` of Jepsen logs. A failed cas does not report the value it
 * found there. The known verdicts are from a model that checks such failures. A history that is invalid without this
 * rule is also invalid with it.
 */
function parseLog(text: string): History {
  const builder = new HistoryBuilder();
  const open = new Map<number, Json | undefined>();
  let time = 0;
  for (const line of text.split('\n')) {
    const match = /jepsen\.util - (\d+)\s+:(\w+)\s+:(\w+)\s+(.*?)\s*$/u.exec(line);
    if (match === null) continue;
    const [, digits, type, f, rest] = match as unknown as [
      string,
      string,
      'invoke' | 'ok' | 'fail' | 'info',
      string,
      string,
    ];
    const process = Number(digits);
    const told =
      rest === 'nil' || rest.startsWith(':') ? undefined : (JSON.parse(rest.replace(/\s+/u, ',')) as Json);
    if (type === 'invoke') open.set(process, told);
    const value = f === 'read' ? told : open.get(process);
    builder.append({ time: time++, process, type, f, ...(value === undefined ? {} : { value }) });
  }
  return builder.build();
}

const title = 'recorded etcd registers get the verdicts that are known for them';

it(title, { timeout: 60_000 }, async (context) => {
  const directory = knownHistories('porcupine', context);
  const rows = readFileSync(new URL('expected.csv', directory), 'utf8').trim().split('\n').slice(1);
  const expected = new Map(
    rows.map((row) => row.split(',')).map((cells) => [cells[0] as string, cells.at(-1) as string]),
  );
  const wrong: string[] = [];
  let checked = 0;
  for (const file of readdirSync(new URL('etcd/', directory)).sort()) {
    const history = parseLog(readFileSync(new URL(`etcd/${file}`, directory), 'utf8'));
    const verdict = expected.get(`etcd/${file}`) === 'linearizable' ? 'valid' : 'invalid';
    for (const model of [casRegister(), strictCasRegister()]) {
      const { validity } = await check(history, model, budget({ timeMs: 10_000 }));
      if (validity !== verdict) wrong.push(`${file}: ${model.name}: ${validity}, known to be ${verdict}`);
    }
    checked++;
  }
  expect(wrong).toEqual([]);
  expect(checked).toBe(rows.filter((row) => row.startsWith('etcd/')).length);
});
