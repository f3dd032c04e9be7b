import { describe, expect, it } from 'vitest';
import type { Counterexample } from '../../../checkers/counterexample.ts';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { hitsOnlyLinks } from '../../../harness/facts/fault-traits.ts';
import { faultDescriptions } from '../../../harness/nemesis/registry.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { raftCheck } from '../../../harness/verdict/names.ts';
import { markdownReport } from '../../files/markdown.ts';
import { htmlReport } from '../../html/html-report.ts';
import { kill, scriptedRun } from '../../testdata/scripted-run.ts';
import { ms, second } from '../../testdata/synthetic-ops.ts';
import { runOf } from '../../testdata/synthetic-run.ts';
import { explanationText, verdictText } from '../verdict/verdict-text.ts';
import { violationSections } from './describe-violation.ts';
import { withoutRestart } from './hypotheses.ts';
import { drawnOperations } from './mentioned-operations.ts';

function nemesis(f: string, at: number, evidence: Json): NewOp[] {
  return [
    { type: 'invoke', process: 'nemesis', f, time: at },
    { type: 'info', process: 'nemesis', f, time: at + 10 * ms, value: { status: 'applied', evidence } },
  ];
}

/** A run with a stale read on `n2` at 10 s, after these ops of the nemesis. */
function stale(ops: NewOp[], over: Partial<Counterexample> = {}): { run: TestRun; found: Counterexample } {
  const at = (offset: number): number => 10 * second + offset * ms;
  const history = History.of([
    ...ops,
    { type: 'invoke', process: 1, f: 'write', key: 'x', value: 1, node: 'n1', time: at(0) },
    { type: 'ok', process: 1, f: 'write', key: 'x', value: 1, node: 'n1', time: at(1) },
    { type: 'invoke', process: 2, f: 'write', key: 'x', value: 2, node: 'n3', time: at(2) },
    { type: 'ok', process: 2, f: 'write', key: 'x', value: 2, node: 'n3', time: at(3) },
    { type: 'invoke', process: 3, f: 'read', key: 'x', node: 'n2', time: at(4) },
    { type: 'ok', process: 3, f: 'read', key: 'x', value: 1, node: 'n2', time: at(5) },
  ]);
  const operations = history.operations();
  const found: Counterexample = {
    key: 'x',
    shape: 'stale-read',
    sentence: 's',
    observed: [],
    because: [],
    operations,
    culprit: operations.at(-1)?.id ?? 0,
    longestOrder: [],
    deadEnds: [],
    operationsBefore: 3,
    from: at(0),
    to: at(5),
    ...over,
  };
  const run = runOf(history, {
    conclusion: 'violation',
    result: { validity: 'invalid', summary: 's', counterexamples: [found] },
  });
  return { run, found };
}

/** The state of the nodes, and the guesses that follow from it. */
function hypotheses(run: TestRun, found: Counterexample): string[] {
  return violationSections(found, run).flatMap(({ name, lines }) =>
    name === 'nodes' || name === 'causes' ? lines : [],
  );
}

function guesses(ops: NewOp[], over: Partial<Counterexample> = {}): string {
  const { run, found } = stale(ops, over);
  return hypotheses(run, found).join('\n');
}

const cutOff = nemesis('start-partition', 9 * second, {
  grudge: { n2: ['n1', 'n3', 'n4', 'n5'] },
  links: {},
});

describe('hypotheses', () => {
  it.each(['stale-read', 'lost-write', 'never-written', 'reads-backwards', 'double-cas', 'cycle'] as const)(
    'do not follow from the shape %s alone',
    (shape) => {
      expect(guesses(nemesis('kill', second, { targets: ['n4'] }), { shape })).toBe('');
    },
  );

  it('blame the recorded outcome if a failed call took effect', () => {
    expect(guesses([], { shape: 'failed-took-effect' })).toContain('must be recorded as unknown');
  });

  it.each([raftCheck, 'invariants'])('give way to a violation that the check of %s found', (check) => {
    const { run, found } = stale(cutOff);
    const result = { ...run.result, parts: { [check]: { validity: 'invalid', summary: 's' } } } as const;
    expect(hypotheses(run, found).join()).toContain('may have answered from its own state');
    expect(hypotheses({ ...run, result }, found).join()).not.toContain('may have');
  });

  it('include faults of the node that answered, even if they ended shortly before', () => {
    expect(guesses(cutOff)).toContain(
      'n2 answered operation 3 while it was cut off from the majority (partition).',
    );
    const paused = { nodes: { n2: { status: 'applied', was: 'running', now: 'paused' } } };
    const resumed = { nodes: { n2: { status: 'applied', was: 'paused', now: 'running' } } };
    const woken = guesses([
      ...nemesis('pause', 6 * second, paused),
      ...nemesis('resume', 8 * second, resumed),
    ]);
    expect(woken).toContain(
      'The fault on n2 had ended 1.99 s before operation 3 began (pause, 6.0 s to 8.0 s).',
    );
    const others = { nodes: { n5: { status: 'applied', was: 'running', now: 'paused' } } };
    expect(guesses(nemesis('pause', 9 * second, others))).not.toContain('paused');
  });

  it.each([
    [
      {},
      [
        'n3 answered operation 2 while a fault was being injected (kill).',
        'n3 may have acknowledged the write before it was replicated or written to disk.',
      ],
    ],
    [{ struckAtEnd: true }, []],
  ])(
    'blame a kill that was confirmed after the answer only if it may have struck before: %o',
    (timing, lines) => {
      const killed = {
        targets: ['n3'],
        nodes: { n3: { status: 'applied', was: 'running', now: 'dead', ...timing } },
      };
      const { run, found } = stale([], { shape: 'lost-write' });
      const [begin, confirmation] = nemesis('kill', 10 * second + 2.5 * ms, killed) as [NewOp, NewOp];
      const ops = [...run.history].map(({ index: _index, ...op }): NewOp => op);
      const history = History.of([...ops, begin, confirmation].sort((a, b) => (a.time ?? 0) - (b.time ?? 0)));
      const operations = history.operations();
      expect(
        hypotheses({ ...run, history }, { ...found, operations, culprit: operations[2]?.id ?? 0 }),
      ).toEqual(lines);
    },
  );

  it('end a cut when the next partition replaces it', () => {
    const said = guesses([
      ...nemesis('start-partition', 7 * second, {
        grudge: { n2: ['n1', 'n3', 'n4', 'n5'] },
        note: 'n2 is alone',
      }),
      ...nemesis('start-partition', 9 * second, { grudge: { n5: ['n1', 'n2', 'n3', 'n4'] }, replaces: true }),
    ]);
    expect(said).toContain(
      'The fault on n2 had ended 994 ms before operation 3 began (partition, 7.0 s to 9.0 s).',
    );
  });

  it('say that the node of a stale read had just become leader', () => {
    const { run, found } = stale([]);
    const saidWith = (...claims: readonly (readonly [number, string, number?])[]): string => {
      const leaders = claims.map(([at, node, term]) => ({
        time: at * second,
        wallMs: 0,
        node,
        ...(term !== undefined && { term }),
      }));
      return hypotheses({ ...run, watched: { leaders, logs: [] } }, found).join('\n');
    };
    expect(saidWith([0, 'n1', 3], [9, 'n1'], [10.004, 'n2', 4])).toContain(
      'n2 had just become leader: it was first seen as leader (term 4) at 10.004 s, 1 ms before operation 3 completed.\nThe new leader may',
    );
    // The write that it missed came after its election.
    expect(saidWith([0, 'n1', 3], [9, 'n1'], [9.9, 'n2', 4])).not.toContain('The new leader may');
    const elsewhere = saidWith([0, 'n1', 3], [9, 'n1'], [9.9, 'n4', 4]);
    expect(elsewhere).toContain('n4 had just become leader');
    expect(elsewhere).not.toContain('The new leader may');
    // It only missed a poll.
    expect(saidWith([0, 'n2', 3], [9, 'n2'], [9.9, 'n2', 3])).not.toContain('become leader');
    expect(saidWith([0, 'n1', 3], [4, 'n1'], [5, 'n2', 4])).not.toContain('become leader');
  });

  it('mention that no fault had been applied', () => {
    expect(guesses([])).toContain('No fault had been applied yet');
  });

  it('do not mention missing faults for an imported history', () => {
    const { run, found } = stale([]);
    const said = hypotheses({ ...run, plan: { ...run.plan, environment: 'none' } }, found).join('\n');
    expect(said).not.toContain('No fault');
  });

  it('mention several leaders', () => {
    const { run, found } = stale([]);
    const leaders = [
      { time: 0, wallMs: 0, node: 'n2', term: 3 },
      { time: 9 * second, wallMs: 0, node: 'n3', term: 4 },
    ];
    const said = hypotheses({ ...run, watched: { leaders, logs: [] } }, found).join('\n');
    expect(said).toContain(
      'Several nodes were last seen as leader when operation 3 began: n2 (term 3) and n3 (term 4).',
    );
    const inTurn = [...leaders.slice(0, 1), { time: 8 * second, wallMs: 0, node: 'n2' }, ...leaders.slice(1)];
    for (const fine of [leaders.slice(0, 1), inTurn]) {
      const text = hypotheses({ ...run, watched: { leaders: fine, logs: [] } }, found).join('\n');
      expect(text).not.toContain('last seen as leader');
    }
  });

  it('are marked as guesses in every report, and are not part of the verdict text', () => {
    const { run } = stale(cutOff);
    const [summary] = markdownReport.render(run);
    const [page] = htmlReport.render(run);
    const title = 'Possible causes (guesses, not tested)';
    for (const text of [explanationText(run), summary?.content, page?.content]) {
      expect(text).toContain(title);
    }
    expect(verdictText(run)).not.toContain(title);
  });
});

it('a write in progress whose value was read is drawn, and suggests a missing write-back unless the store has a leader', () => {
  const write = { process: 0, f: 'write', key: 'x', value: 2 };
  const read = { f: 'read', key: 'x' };
  const history = History.of([
    { ...write, type: 'invoke', time: 1 },
    { ...read, process: 1, type: 'invoke', time: 2 },
    { ...read, process: 1, type: 'ok', value: 2, time: 3 },
    { ...read, process: 2, type: 'invoke', time: 4 },
    { ...read, process: 2, type: 'ok', value: 1, time: 5 },
    { ...write, type: 'ok', time: 6 },
  ]);
  const all = history.operations();
  const { found: any } = stale([]);
  const found: Counterexample = {
    ...any,
    shape: 'reads-backwards',
    operations: all.slice(1),
    culprit: 3,
    operationsBefore: 3,
  };
  expect(drawnOperations(found, found.operations, history)).toEqual(all);
  const run = runOf(history, { result: { validity: 'invalid', summary: '', counterexamples: [found] } });
  expect(explanationText(run)).toContain(
    'Missing write-back: operation 1 had not completed when operation 3 began',
  );
  const leaders = [{ time: 0, wallMs: 0, node: 'n1', term: 1 }];
  expect(explanationText({ ...run, watched: { leaders, logs: [] } })).not.toContain('write-back');
});

it('blames no majority, follower or leader in a system of one node', () => {
  for (const shape of ['lost-write', 'stale-read', 'lost-element'] as const) {
    const { run, found } = stale(nemesis('kill', 1, { targets: ['n1'] }), { shape });
    const single = { ...run, plan: { ...run.plan, nodes: ['n1'] } };
    expect(hypotheses(single, found).join()).toContain('before it was on disk');
    expect(hypotheses(single, found).join()).not.toMatch(/majority|follower|leader/);
  }
});

it('blames the disk of a single node only after a restart that concerns the write', () => {
  const causesAfter = (ops: NewOp[]): string => {
    const { run, found } = stale(ops, { shape: 'lost-write' });
    return hypotheses({ ...run, plan: { ...run.plan, nodes: ['n1'] } }, found).join();
  };
  const killed = nemesis('kill', 1, { targets: ['n1'] });
  expect(causesAfter(killed)).toContain('on disk');
  expect(causesAfter([...killed, ...nemesis('start', second, { targets: ['n1'] })])).not.toContain('on disk');
  expect(causesAfter(nemesis('pause', 1, { targets: ['n1'] }))).not.toContain('on disk');
});

it('suspects unconnected copies only if every partition found its links unused', () => {
  const unused = nemesis('start-partition', 1, { unused: 'n1 and n2 were not using the links between them' });
  const said = (ops: NewOp[]) => verdictText(stale(ops).run).includes('test it with one node');
  expect(said(unused)).toBe(true);
  expect(said([...unused, ...nemesis('start-partition', second, {})])).toBe(false);
  expect(said([])).toBe(false);
});

describe('a missed write after kills', () => {
  const op = (type: NewOp['type'], process: number, f: string, time: number, more: object): NewOp => ({
    type,
    process,
    f,
    key: 'x',
    time: time * second,
    ...more,
  });
  function guessesAfter(killedAt: number, targets: string[], over: Partial<Counterexample> = {}) {
    const nodes = Object.fromEntries(
      targets.map((node) => [node, { status: 'applied', was: 'running', now: 'dead' }]),
    );
    const history = History.of(
      [
        op('invoke', 1, 'write', 10, { value: 1, node: 'n1' }),
        op('ok', 1, 'write', 11, { value: 1, node: 'n1' }),
        ...nemesis('kill', killedAt * second, { targets, nodes }),
        ...nemesis('start', (killedAt + 1) * second, { targets }),
        op('invoke', 2, 'read', 30, { node: 'n2' }),
        op('ok', 2, 'read', 31, { node: 'n2' }),
      ].sort((a, b) => a.time - b.time),
    );
    const operations = history.operations();
    const { run, found } = stale([], {
      operations,
      culprit: operations.at(-1)?.id ?? 0,
      from: 10 * second,
      to: 31 * second,
      ...over,
    });
    return hypotheses({ ...run, history, plan: { ...run.plan, nodes: ['n1', 'n2', 'n3'] } }, found).join(' ');
  }

  it('is put down to the disk only if every node has restarted since', () => {
    expect(guessesAfter(15, ['n1', 'n2', 'n3'])).toMatch(
      /\. The write was acknowledged before it was on disk[^.]*\.$/,
    );
    expect(guessesAfter(15, ['n1', 'n3'])).not.toContain('on disk');
    expect(guessesAfter(1, ['n1', 'n2', 'n3'])).not.toContain('on disk');
  });

  it('is not put down to the disk if a later read found it', () => {
    expect(guessesAfter(15, ['n1', 'n2', 'n3'], { context: [0] })).toMatch(
      /\. A node answered after the restart[^.]*\.$/,
    );
  });
});

it('blames no restart on a fault that hits only links, or pauses a process', () => {
  const faults = faultDescriptions.filter((fault) => hitsOnlyLinks(fault) || fault.effect === 'pauses');
  expect(withoutRestart).toEqual(expect.arrayContaining(faults.map(({ band }) => band.name)));
});

it('a call that was applied twice has a retry as its only cause', async () => {
  const run = await scriptedRun([kill('n3'), 'n1 add x 2', 'n2 read x 4'], 'counter');
  const [found] = run.result.counterexamples ?? [];
  const causes = found && violationSections(found, run).find(({ name }) => name === 'causes');
  expect(causes?.lines).toEqual([expect.stringContaining('sent the call again')]);
});
