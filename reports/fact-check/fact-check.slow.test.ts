// Every sentence of an explanation is true of the history. A new or reworded sentence fails here until it has a form in this directory.

import { describe, expect, it } from 'vitest';
import { budget } from '../../checkers/checker.ts';
import { History } from '../../checkers/history/history.ts';
import { builtInChecker } from '../../checkers/registry.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { causeSentence } from '../model/cause/cause-sentence.ts';
import { runOf } from '../testdata/synthetic-run.ts';
import { type ObjectUnderTest, objects } from './buggy-objects.fixture.ts';
import { BuggyStore, bands, nodes } from './buggy-store.fixture.ts';
import { checkCause } from './check-cause.fixture.ts';
import { checkExplanations } from './check-explanation.fixture.ts';

const seeds = process.env['FAULTLINE_LONG'] === '1' ? 210 : 14;

/** The runs of all seeds, once for each checker of the object. */
async function* runsOf(object: ObjectUnderTest, count: number): AsyncGenerator<TestRun> {
  for (let seed = 1; seed <= count; seed++) {
    const { ops, leaders } = new BuggyStore(object, seed);
    const history = History.of(ops);
    for (const spec of object.checkers) {
      const result = await builtInChecker(spec, { threads: 0 })?.check(history, budget({}));
      if (result === undefined) throw new Error(`no checker for ${JSON.stringify(spec)}`);
      yield runOf(history, {
        conclusion: 'violation',
        result,
        plan: { nodes, faults: bands, seed },
        watched: { leaders, logs: [] },
      });
    }
  }
}

/** Checks the sentence of `faultline why` for each violation. `edit` changes it first. */
function checkCauses(run: TestRun, edit = (text: string): string => text): string[] {
  return (run.result.counterexamples ?? []).flatMap((found) =>
    checkCause(run, found, edit(causeSentence(run, found, 0))),
  );
}

it.each(Object.entries(objects))(
  'explanations state only facts: %s',
  async (_, object) => {
    let violations = 0;
    for await (const run of runsOf(object, seeds)) {
      const { problems, explanations } = checkExplanations(run);
      expect(problems, `seed ${run.plan.seed}`).toEqual([]);
      expect(checkCauses(run), `seed ${run.plan.seed}`).toEqual([]);
      violations += explanations.length;
    }
    expect(violations).toBeGreaterThanOrEqual(seeds / 7);
  },
  900_000,
);

describe('the fact check notices', () => {
  const increment = (_: string, before: string, number: string): string => `${before}${Number(number) + 1}`;
  it.each<[string, string, (text: string) => string]>([
    [
      'a wrong witness',
      'register with deletes',
      (text) =>
        text.replace(/((?:took effect|not lost): operation )(\d+)/, (_, before: string) => `${before}1`),
    ],
    ['a wrong value', 'register', (text) => text.replace(/(\) read )(\d+)/, increment)],
    [
      'a wrong value of a deleted key',
      'register with deletes',
      (text) => text.replace(/(came back when \w+ read )(\d+)/, increment),
    ],
    ['a wrong time', 'register', (text) => text.replace(/(acknowledged )(\d+)/, increment)],
    ['a wrong state of a node', 'register', (text) => text.replace('was paused', 'was down')],
    [
      'a fault that is said to last',
      'register',
      (text) => text.replace(/(Partition: .* to )[\d.]+ s\)/, '$1the end, not healed)'),
    ],
    ['a wrong count', 'set', (text) => text.replace(/^()(\d+)(?= wrong elements)/m, increment)],
    [
      'a wrong transaction',
      'append',
      (text) => text.replace(/(without the )(\d+)/, (_, before: string) => `${before}999`),
    ],
    [
      'an unknown sentence',
      'queue',
      (text) => text.replace('Observed:\n', 'Observed:\n  - The queue was full.\n'),
    ],
  ])('%s', async (_, name, edit) => {
    let edited = 0;
    for await (const run of runsOf(objects[name] as ObjectUnderTest, 7)) {
      const [original, changed] = [checkExplanations(run), checkExplanations(run, edit)];
      if (changed.explanations.join() === original.explanations.join()) continue;
      edited++;
      expect(changed.problems).not.toEqual([]);
    }
    expect(edited).toBeGreaterThan(0);
  });
});

it.each<[string, RegExp, string]>([
  ['another violation', /: [^:]*$/, ': an acknowledged element is lost'],
  ['another node', /(?<=(?:kill|pause) )n\d/, 'n4'],
  ['an operation that is not involved', /(?<=read \w+ at )n\d/, 'n4'],
  ['a value that was not read', /(?<=read )\d+/, '999'],
  ['a link that was not cut', /from n\d and/, 'from'],
  ['a leader that did not lead', /while \w+ leads/, 'while n4 leads'],
  ['faults that are left out', /^.*(?=, [\w ]+ at n\d: )/, 'after 1000 earlier faults'],
])('the fact check of why notices %s', async (_, pattern, replacement) => {
  let edited = 0;
  for await (const run of runsOf(objects['register'] as ObjectUnderTest, 7)) {
    const [found] = run.result.counterexamples ?? [];
    if (found === undefined || !pattern.test(causeSentence(run, found, 0))) continue;
    edited++;
    expect(checkCauses(run, (text) => text.replace(pattern, replacement))).not.toEqual([]);
  }
  expect(edited).toBeGreaterThan(0);
});
