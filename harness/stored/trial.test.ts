import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTrial } from '../campaigns/fuzz/corpus.ts';
import { migrateTrial } from './trial.ts';

const keptFile = join(import.meta.dirname, 'testdata/trial-0.3.0.json');
const kept = JSON.parse(readFileSync(keptFile, 'utf8'));
const eventFaults = ['cut-leader'];

it('a trial of version 0.3.0 opens', async () => {
  expect(await readTrial(keptFile)).toEqual(kept);
});

it.each<[stored: object, today: object]>([
  [{ draws: '0.3.0' }, {}],
  [{ workload: 'counter' }, { workload: 'list' }],
  [{ leases: 'some' }, { leases: 'all' }],
  [{ core: 'hearing' }, { core: 'any' }],
  [{ mutant: 'read-joins-round' }, { mutant: 'stale-read' }],
  [{ events: ['gone', 'cut-leader'] }, { events: ['cut-leader'] }],
])('a trial with %j gets %j', (stored, today) => {
  const migrated = migrateTrial({ ...kept, trial: { ...kept.trial, ...stored } }, eventFaults);
  expect(migrated).toEqual({ ...kept, trial: { ...kept.trial, ...today } });
});

it.each([
  { kind: 'invariant', summary: 'election-safety: n1 and n2 lead term 3, at 1.000 s' },
  { kind: 'invariant', summary: 'any: wording', rule: 'election-safety' },
])('the finding %j names its rule', (finding) => {
  expect(migrateTrial({ ...kept, finding }, eventFaults)).toMatchObject({
    finding: { ...finding, rule: 'election-safety' },
  });
});

it.each([null, [], { trial: 1, finding: 'x' }])('leaves %j to the schema', (stored) => {
  expect(migrateTrial(stored, eventFaults)).toEqual(stored);
});
