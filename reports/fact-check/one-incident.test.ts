// Every part of a red result names the same operations. The expectations come from the headline and the history alone.

import { assert, expect, it } from 'vitest';
import { budget, type CheckResult, join } from '../../checkers/checker.ts';
import { History } from '../../checkers/history/history.ts';
import { mutated } from '../../checkers/objects/kv/brute-force.fixture.ts';
import { simulatedKvOps } from '../../checkers/objects/kv/simulated-kv.fixture.ts';
import { referencedIds } from '../../checkers/operation-reference.ts';
import { randomNumbers } from '../../checkers/random-numbers.ts';
import { type BuiltInChecker, builtInChecker } from '../../checkers/registry.ts';
import { isQuick, sampleSize } from '../../checkers/sample-size.fixture.ts';
import { momentText } from '../../checkers/time-text.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { markdownReport } from '../files/markdown.ts';
import { RunView } from '../html/run-view.ts';
import { nodeLogs } from '../html/sections/logs-section.ts';
import { violation } from '../html/sections/violation.ts';
import { operationNumber } from '../model/operations/operation-numbers.ts';
import { terminalSummary } from '../model/verdict/terminal-summary.ts';
import { openWriters } from '../model/violation/open-writers.ts';
import { runOf } from '../testdata/synthetic-run.ts';
import { objects } from './buggy-objects.fixture.ts';
import { BuggyStore, bands, nodes } from './buggy-store.fixture.ts';

const otherFailure: CheckResult = { validity: 'invalid', summary: 'another check failed' };
const logs = [{ node: 'n1', file: 'n1.log', lines: [{ time: 0, text: 'started' }], leftOut: 0 }];

async function redRuns(history: History, spec: BuiltInChecker, seed: number): Promise<TestRun[]> {
  const found = await builtInChecker(spec, { threads: 0 })?.check(history, budget({}));
  if (found?.counterexamples === undefined) return [];
  const result = join(seed % 5 === 0 ? { otherFailure, found } : { found });
  const plan = { nodes, faults: bands, seed };
  return [runOf(history, { conclusion: 'violation', result, plan, watched: { leaders: [], logs } })];
}

function textOf(markup = ''): string {
  return markup.replaceAll(/<[^>]*>/g, '').replaceAll(/\s/g, ' ');
}

function numbersIn(text: string): number[] {
  return [...text.matchAll(/operation (\d+)/gi)].map(([, number]) => Number(number));
}

function expectOneIncident(run: TestRun): void {
  const { history, result, plan } = run;
  const label = `seed ${plan.seed}: ${result.summary}`;
  const proof = result.counterexamples?.find(({ sentence }) => result.summary.startsWith(sentence));
  assert(proof, label);
  const own = [
    ...proof.operations.map(({ id }) => id),
    ...[proof.sentence, ...proof.observed, ...proof.because].flatMap(referencedIds),
    ...openWriters(proof, history).map(({ writer }) => writer.id),
  ].map((id) => operationNumber(history, id));

  const view = new RunView(run);
  const page = textOf(
    violation(view)
      ?.markup.split('</article>')[0]
      ?.replaceAll(/<svg.*?<\/svg>/gs, ''),
  );
  const terminal = terminalSummary(run, { columns: 1000, isLatest: true, colours: false });
  const summary = String(markdownReport.render(run)[0]?.content);
  for (const text of [page, terminal, summary]) {
    expect(own, label).toEqual(expect.arrayContaining(numbersIn(text)));
    expect(text.match(/Faults (?:at|during|from)/g), label).toHaveLength(1);
  }

  const marked = numbersIn(textOf(/>violation 1<.*?<\/tr>/s.exec(nodeLogs(view)?.markup ?? '')?.[0]));
  expect(marked, label).toHaveLength(1);
  const drawn = proof.operations.find(({ id }) => operationNumber(history, id) === marked[0]);
  assert(drawn, label);
  const moment = momentText(history.time(Math.max(drawn.id, history.partner(drawn.id))));
  expect(page, label).toContain(textOf(`The cluster at ${moment}, when ${drawn.node ?? 'the store'}`));
  const [, f, value] = /^lost .* the (\w+) of (\d+) that \w+ had acknowledged/.exec(proof.sentence) ?? [];
  if (f !== undefined && !proof.mayBeLost)
    expect(drawn.call, label).toMatchObject({ f, value: Number(value) });
  if (f === undefined && !proof.shape.startsWith('lost')) expect(drawn.id, label).toBe(proof.culprit);
}

it.each(Object.entries(objects))(
  'a red result describes one incident: %s',
  async (_, object) => {
    const runs: TestRun[] = [];
    for (let seed = 1; seed <= 14; seed++) {
      const history = History.of(new BuggyStore(object, seed).ops);
      for (const spec of object.checkers) runs.push(...(await redRuns(history, spec, seed)));
      if (isQuick && runs.length > 1) break;
    }
    expect(runs.length).toBeGreaterThan(1);
    for (const run of runs) expectOneIncident(run);
  },
  120_000,
);

it('a red result describes one incident: watches', async () => {
  const calls = ['get', 'put', 'delete', 'watch', 'watch'];
  const runs: TestRun[] = [];
  for (let seed = 1; seed <= sampleSize(20, 60); seed++) {
    const random = randomNumbers(seed);
    const ops = simulatedKvOps(seed, {
      operations: 16,
      clients: 3,
      keys: 2,
      crashed: 0.1,
      versions: 'revisions',
      calls,
    });
    const history = History.of(mutated([...ops], (limit) => Math.floor(random() * limit)));
    runs.push(...(await redRuns(history, { checker: 'kv' }, seed)));
  }
  expect(runs.map(({ result }) => result.summary)).toContainEqual(expect.stringContaining('watch'));
  for (const run of runs) expectOneIncident(run);
}, 120_000);
