// The published schema of results.json matches the output, and rejects other data.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { budget } from '../../checkers/checker.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import { linearizable } from '../../checkers/linearizability/linearizable.ts';
import { casRegister } from '../../checkers/objects/register/cas-register-model.ts';
import { hostileRun } from '../testdata/hostile-run.ts';
import { complaints } from '../testdata/json-schema.ts';
import { syntheticOps } from '../testdata/synthetic-ops.ts';
import { runOf, staleRun, validRun } from '../testdata/synthetic-run.ts';
import { resultsFormat, resultsJson } from './results-json.ts';

const schema = JSON.parse(readFileSync(new URL('../results.schema.json', import.meta.url), 'utf8')) as Record<
  string,
  unknown
>;

type Written = Record<string, unknown> & {
  result: Record<string, unknown>;
  operations: Record<string, unknown>;
};

function written(run: Parameters<typeof resultsJson>[0]): Written {
  return JSON.parse(resultsJson(run)) as Written;
}

describe('the schema of results.json', () => {
  it.each([
    ['a violation', staleRun({ operations: 60 })],
    ['a pass', validRun({ operations: 60 })],
    ['hostile values', hostileRun()],
    ['nothing recorded', runOf(History.of([]), { conclusion: 'unknown' })],
    [
      'a failure of the harness',
      runOf(History.of([]), {
        conclusion: 'harness-failure',
        problems: [{ stage: 'up', message: 'm', node: 'n2' }],
      }),
    ],
  ])('accepts %s, and declares every member', (_, run) => {
    expect(complaints(schema, written(run), true)).toEqual([]);
  });

  it('accepts the result of the real checker', async () => {
    const history = History.of(syntheticOps({ operations: 200, stale: true }));
    const result = await linearizable({ model: casRegister() }).check(history, budget({}));
    expect(result.validity).toBe('invalid');
    expect(complaints(schema, written(runOf(history, { conclusion: 'violation', result })), true)).toEqual(
      [],
    );
  });

  it('accepts a stored file with wrong answers, whose history still gives the same ids', async () => {
    const read = (file: string) =>
      readFileSync(new URL(`testdata/wrong-answers/${file}`, import.meta.url), 'utf8');
    const stored = JSON.parse(read('results.json')) as Written;
    expect(complaints(schema, stored, true)).toEqual([]);
    expect(stored['wrongAnswers']).toEqual({ first: 4, last: 6 });
    const lines = read('history.jsonl').trim().split('\n');
    const history = History.of(lines.map((line) => JSON.parse(line) as NewOp));
    const result = await linearizable({ model: casRegister() }).check(history, budget({}));
    const again = written(runOf(history, { conclusion: 'violation', result }));
    expect(again['wrongAnswers']).toEqual(stored['wrongAnswers']);
  });

  it('has the version of the written format', () => {
    expect(schema['$id']).toBe(`urn:faultline:results:${resultsFormat}`);
  });

  it('rejects invalid data', () => {
    const good = written(staleRun({ operations: 60 }));
    expect(complaints(schema, { ...good, verdict: 'passed' })).toEqual([
      '/verdict: is none of ["valid","violation","unknown","harness-failure","interrupted"]',
    ]);
    expect(complaints(schema, { ...good, format: 2 })).toEqual(['/format: is not 1']);
    expect(complaints(schema, { ...good, operations: { ...good.operations, ok: -1 } })).toEqual([
      '/operations/ok: is below 0',
    ]);
    const { sentence: _sentence, ...without } = good;
    expect(complaints(schema, without)).toEqual(['/: lacks sentence']);
    const nested = { validity: 'invalid', summary: 's', parts: { k1: { validity: 'no', summary: 's' } } };
    expect(complaints(schema, { ...good, result: nested })).toEqual([
      '/result/parts/k1/validity: is none of ["valid","unknown","invalid"]',
    ]);
    expect(complaints(schema, { ...good, colour: 1 }, true)).toEqual(['/: does not declare colour']);
  });
});
