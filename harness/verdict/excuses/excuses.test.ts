import { describe, expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import type { JudgedPlan, NodeReturn, RecordedExit, RecordedFacts } from '../../facts/recorded-facts.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { checkCrashes } from '../checks/crashes/crashes.ts';
import { checkShutdowns } from '../checks/crashes/shutdowns.ts';
import { judgeRecovery } from '../checks/recovery/judge-failures.ts';
import { sorted } from '../outcomes/outcome.fixture.ts';
import { judgedRun } from '../record/judged-run.ts';
import { excuseExit, excuseOpenCall, excuseOutage } from './excuses.ts';

type Call = readonly [seconds: number, f: string, evidence: Json];

const on = (node: string, seen: object = {}) => ({ nodes: { [node]: { status: 'applied', ...seen } } });
const killed = (node: string, from: number, to?: number): Call[] => [
  [from, 'kill', on(node, { now: 'dead' })],
  ...(to === undefined ? [] : [[to, 'start', on(node, { now: 'running' })] as const]),
];
const role = (name: string, nodes = [name]) => ({ name, nodes, clientNodes: name === 'app' ? nodes : [] });

function runOf(calls: readonly Call[], facts: Partial<RecordedFacts> = {}, plan: Partial<JudgedPlan> = {}) {
  const history = History.of(
    calls.flatMap(([seconds, f, evidence]) => [
      { process: 'nemesis', f, time: seconds * 1e9, type: 'invoke' } as const,
      {
        process: 'nemesis',
        f,
        time: seconds * 1e9,
        type: 'info',
        value: { status: 'applied', evidence },
      } as const,
    ]),
  );
  const faults = faultBands([
    'kill',
    'pause',
    'power',
    'partition',
    'clock',
    'disk-full',
    'membership',
    'upgrade',
  ]);
  const roles = [role('app'), role('db'), role('cache')];
  const whole = { nodes: ['app', 'db', 'cache'], roles, faults, environment: 'sim', ...plan };
  const usedNodes = { app: ['db'], db: [], cache: [] };
  return { history, run: judgedRun(whole, history, { exits: [], usedNodes, ...facts }, false) };
}

const exitAt = (seconds: number, more: object = {}): RecordedExit => ({
  node: 'app',
  code: 1,
  signal: null,
  lastWords: 'giving up: connect ECONNREFUSED 10.0.0.2:5432',
  stage: 'operations',
  at: seconds * 1e9,
  uses: ['db'],
  isSupervised: true,
  ...more,
});

function rulings(calls: readonly Call[], exits: readonly RecordedExit[], plan: Partial<JudgedPlan> = {}) {
  const { run } = runOf(calls, { exits }, plan);
  return exits.map((exit) => excuseExit(exit, run)?.id ?? 'crash');
}

it("an exit during the run's own shutdown is not listed, unless it is a crash", () => {
  const judged = (facts: object) => sorted(checkCrashes(runOf([], { exits: [exitAt(1, facts)] }).run));
  expect(judged({ isRequested: true }).excused).toHaveLength(1);
  expect(judged({ isRequested: true, stage: 'shutdown' })).toMatchObject({
    excused: [],
    result: { validity: 'valid' },
  });
  expect(judged({ isRequested: true, stage: 'shutdown', signal: 'SIGSEGV' }).result?.validity).toBe(
    'invalid',
  );
});

describe('a supervised process', () => {
  it('may give up while its service is down, and once more', () => {
    const exits = [9, 10, 20, 25, 90, 95].map((seconds) => exitAt(seconds));
    expect(rulings(killed('db', 10, 20), exits)).toEqual([
      'crash',
      'service-down',
      'service-down',
      'service-down',
      'service-down',
      'crash',
    ]);
  });

  it('may not pass if it gives up later without saying why', () => {
    const exits = [exitAt(90, { lastWords: 'giving up' })];
    expect(excuseExit(exits[0] as RecordedExit, runOf(killed('db', 10, 20), { exits }).run)).toMatchObject({
      id: 'unexplained-exit',
      effect: 'stall',
    });
    expect(
      rulings(killed('db', 10, 20), [exitAt(90, { lastWords: 'giving up', hasListedOutage: true })]),
    ).toEqual(['service-down']);
  });

  const stack = '\n    at run (/srv/worker.js:4:9)\n';
  it.each([
    ['connect ECONNREFUSED 10.0.0.2:5432\nworker stopped', 'service-down'],
    ['connect ECONNREFUSED 10.0.0.2:5432\ngiving up after 5 attempts', 'service-down'],
    ['error: connection refused\n\tIs the server running?', 'service-down'],
    ['ready\nconnection closed', 'service-down'],
    [`Error: read ECONNRESET${stack}worker stopped`, 'service-down'],
    ['lost the database', 'service-down'],
    ['broker is unreachable', 'service-down'],
    ['lost the database file', 'unexplained-exit'],
    ['', 'unexplained-exit'],
    ['invalid job 17\nworker stopped', 'unexplained-exit'],
    ['invalid job 17\nconnection closed', 'unexplained-exit'],
    ['connect ECONNREFUSED, retrying\njob 17 has no owner\nworker stopped', 'unexplained-exit'],
    [`Error: job 17 has no owner${stack}connection closed`, 'unexplained-exit'],
  ])('that ends with %j during an outage, beside an exit that shows it: %s', (lastWords, ruling) => {
    const exits = [exitAt(2, { lastWords: 'read ECONNRESET\nworker stopped' }), exitAt(3, { lastWords })];
    expect(rulings(killed('db', 1), exits)).toEqual(['service-down', ruling]);
  });

  it('may give up for as long as its service is seen to be down', () => {
    const exits = [exitAt(40, { downServices: ['db'] }), exitAt(44), exitAt(46), exitAt(48)];
    expect(rulings(killed('db', 10, 20), exits)).toEqual([
      'service-down',
      'service-down',
      'service-down',
      'crash',
    ]);
  });

  it.each<[string, Call[], string]>([
    ['a fault that is not yet healed', killed('db', 1), 'service-down'],
    [
      'a cut link to its service',
      [[1, 'start-partition', { grudge: { app: ['db'], db: ['app'] } }]],
      'service-down',
    ],
    ['an upgrade of its service', [[10, 'upgrade', { version: '2', targets: ['db'] }]], 'service-down'],
    ['a fault on a service that it does not use', killed('cache', 1), 'crash'],
    [
      'a cut link to such a service',
      [[1, 'start-partition', { grudge: { app: ['cache'], cache: ['app'] } }]],
      'crash',
    ],
    ['an upgrade of such a service', [[10, 'upgrade', { version: '2', targets: ['cache'] }]], 'crash'],
    ['its own kill', killed('app', 1, 9), 'crash'],
    ['its own pause', [[1, 'pause', on('app', { now: 'paused' })]], 'service-down'],
  ])('after %s', (_, calls, ruling) => {
    expect(rulings(calls, [exitAt(10)])).toEqual([ruling]);
  });

  it('is not excused by a replica that has given up too', () => {
    const exits = [60, 90, 120, 150].map((seconds, i) =>
      exitAt(seconds, i % 2 === 0 ? { uses: ['db', 'cache'] } : { node: 'cache', uses: ['db', 'app'] }),
    );
    expect(rulings(killed('db', 10, 20), exits)).toEqual(['service-down', 'service-down', 'crash', 'crash']);
  });

  it('may give up when its service has crashed', () => {
    const crash = exitAt(5, { node: 'db', uses: [], isSupervised: undefined });
    expect(rulings([], [crash, exitAt(6)])).toEqual(['crash', 'service-down']);
  });
});

const abort = { code: null, signal: 'SIGABRT', lastWords: "a.c:1: f: Assertion `x' failed." };
const uncaught = { lastWords: 'ReplyError: NOSCRIPT\n    at f (/a.js:1:1)\n\nNode.js v20.20.2' };
const alone = { isSupervised: undefined };
const excusedExits: [string, object][] = [
  ['disk-error', { ...alone, ...abort, conditions: ['disk-full'] }],
  ['disk-error', { ...alone, failedDiskCalls: { ofProcess: 1, ofNode: 1 } }],
  ['damaged-data', { ...alone, ...abort, conditions: ['damaged'] }],
  ['removed', { ...alone, conditions: ['removed'] }],
  ['joining', { ...alone, conditions: ['removed', 'joining'], downServices: ['db'] }],
  ['stopping', { ...alone, ...uncaught, isRequested: true }],
  ['stopping', { stage: 'shutdown' }],
  ['startup', { ...uncaught, stage: 'startup' }],
  ['job', { ...alone, code: 0, mayBeJob: true }],
];

it.each<[string, Call[], object, string]>([
  [
    'is stopped during its pause',
    [[1, 'pause', on('app', { now: 'paused' })]],
    { code: 137 },
    'orchestrator',
  ],
  ['is stopped without a fault', [], { code: 143 }, 'unexplained-exit'],
  ['ends on a host without a word', [], { code: null, lastWords: '' }, 'unexplained-exit'],
  ['gives up while its service is down', killed('db', 1), {}, 'service-down'],
  ['gives up without a fault', [], {}, 'crash'],
  ['fails an assertion during a fault', killed('db', 1), abort, 'crash'],
  ['fails an assertion on a host', [], { ...abort, signal: null }, 'crash'],
])('a node of a running cluster that %s', (_, calls, facts, ruling) => {
  expect(rulings(calls, [exitAt(2, { ...alone, restartedBy: 'always', ...facts })])).toEqual([ruling]);
});

it.each(excusedExits)('%s excuses %j, but no memory fault, and nothing with --strict-exits', (id, facts) => {
  expect(rulings([], [exitAt(1, facts)])).toEqual([id]);
  expect(rulings([], [exitAt(1, { ...facts, signal: 'SIGSEGV' })])).toEqual(['crash']);
  expect(rulings([], [exitAt(1, facts)], { strictExits: true })).toEqual(['crash']);
});

it.each<[string, Call[], object]>([
  ['an abort under a restart policy', killed('db', 1), abort],
  ['an uncaught error that is no outage', killed('db', 1), uncaught],
  ['giving up without a restart policy', killed('db', 1), alone],
  ['a failed assertion after SIGTERM', [], { ...abort, isRequested: true }],
  ['an abort during startup', [], { ...abort, stage: 'startup' }],
  ['an abort of a removed node', [], { ...alone, ...abort, conditions: ['removed'] }],
  [
    'an undisturbed join',
    [[1, 'shrink', { targets: ['app'] }]],
    { ...alone, conditions: ['removed', 'joining'] },
  ],
  [
    'a disk fault that failed no call',
    [],
    { ...alone, conditions: ['disk-error'], failedDiskCalls: { ofProcess: 0, ofNode: 0 } },
  ],
  [
    'the process after the one that got a disk error',
    [],
    { ...alone, failedDiskCalls: { ofProcess: 0, ofNode: 3 } },
  ],
  ['a job that never completes', [], { mayBeJob: true }],
])('%s is a crash', (_, calls, facts) => {
  expect(rulings(calls, [exitAt(5, facts)])).toEqual(['crash']);
});

it('does not take a worker that exits with 0 after a fault for a finished job', () => {
  const exit = exitAt(60, { ...alone, code: 0, mayBeJob: true });
  expect(excuseExit(exit, runOf(killed('db', 1, 2), { exits: [exit] }).run)).toMatchObject({
    id: 'job-or-worker',
    effect: 'stall',
  });
});

describe('a node that does not serve', () => {
  const full = (node: string, affectedCalls = 1): Call[] => [
    [1, 'fill-disk', on(node)],
    [2, 'free-disk', on(node, { affectedCalls })],
  ];
  const power = (node: string): Call[] => [[1, 'power-off', on(node, { now: 'dead' })]];
  const clock = (node: string, seconds: number): Call[] => [
    [1, 'bump-clock', { ...on(node), 'clock-offsets': { [node]: seconds } }],
  ];
  const stateLosses = [{ faults: ['power'], nodes: ['db', 'cache'] }];

  it.each<[string, Call[], string | undefined]>([
    ['a full disk on its service', full('db'), 'needs-operator'],
    ['a full disk that its service did not notice', full('db', 0), undefined],
    ['a full disk elsewhere', full('cache'), undefined],
    ['a power loss on a service with syncsLater', power('db'), 'lost-state'],
    ['a power loss on such a service that it does not use', power('cache'), undefined],
    ['its own power loss', power('app'), undefined],
    ['a clock jump', clock('db', 288), undefined],
    ['a jump of a day', clock('db', 86_400), 'clock'],
    ['a jump of a day elsewhere', clock('cache', 86_400), undefined],
  ])('after %s', (_, calls, id) => {
    expect(excuseOutage({ nodes: ['app'] }, runOf(calls, {}, { stateLosses }).run)?.id).toBe(id);
  });

  it('counts against its campaign after a full disk, unless the user has allowed that', () => {
    const effectWith = (allow: string[]) =>
      excuseOutage({ nodes: ['app'] }, runOf(full('db'), {}, { allow }).run)?.effect;
    expect([effectWith([]), effectWith(['liveness'])]).toEqual(['stall', 'unknown']);
  });

  it.each([
    ['no node', undefined, undefined],
    ['its database', 'db', 'needs-operator'],
    ['an unused cache', 'cache', undefined],
  ])('excuses a missed deadline only if the system needs it: %s', (_, down, id) => {
    const nodeReturns = ['app', 'db', 'cache'].map(
      (node): NodeReturn => ({ node, role: node, state: node === down ? 'down' : 'back', detail: '' }),
    );
    const { run } = runOf([...full('db'), [3, 'fill-disk', on('cache')]], { nodeReturns });
    expect(judgeRecovery(run).deadline?.id).toBe(id);
  });
});

describe('the limits of an excuse', () => {
  const job = { mayBeJob: true };
  const completion = { ...job, ...alone, code: 0 };

  it.each<[string, object, object, string]>([
    ['a retried job that completes', job, completion, 'job'],
    ['a retried job, if only another one completes', job, { ...completion, node: 'db' }, 'crash'],
    ['a job without a restart policy', { ...job, ...alone }, completion, 'crash'],
    ['a job that aborts', { ...job, ...abort }, completion, 'crash'],
    ['a server that turns out to be a job', {}, completion, 'crash'],
    ['a server that exits with 0', { ...alone, code: 0 }, completion, 'crash'],
    ['an exit during startup without a restart policy', { ...alone, stage: 'startup' }, completion, 'crash'],
  ])('%s', (_, first, later, ruling) => {
    expect(rulings([], [exitAt(1, first), exitAt(2, later)])[0]).toBe(ruling);
  });

  it('a join is disturbed by a fault on a peer, but not on another node', () => {
    const exit = exitAt(5, { ...alone, conditions: ['removed', 'joining'] });
    expect(rulings(killed('db', 1), [exit])).toEqual(['joining']);
    expect(rulings(killed('cache', 1), [exit])).toEqual(['crash']);
  });

  it('a job that was only paused itself has completed', () => {
    expect(rulings([[1, 'pause', on('app', { now: 'paused' })]], [exitAt(5, completion)])).toEqual(['job']);
  });

  it.each<[object, Partial<RecordedFacts>, string | undefined]>([
    [{}, {}, undefined],
    [{ conditions: ['damaged'] }, {}, 'damaged-data'],
    [{ conditions: ['removed'] }, {}, 'removed'],
    [{ conditions: ['removed', 'joining'] }, {}, undefined],
    [{}, { crashedNodes: ['db'] }, 'known-crash'],
    [{}, { crashedNodes: ['cache'] }, undefined],
    [{ untried: ['db'] }, {}, 'untried'],
  ])('an outage with %j and %j', (outage, facts, id) => {
    expect(excuseOutage({ nodes: ['app'], ...outage }, runOf([], facts).run)?.id).toBe(id);
  });

  it('no outage is a violation in real time', () => {
    const { run } = runOf([], {}, { environment: 'local' });
    expect(excuseOutage({ nodes: ['app'] }, run)).toMatchObject({ id: 'real-time', effect: 'stall' });
  });

  it('a wrong clock on any node may explain a missed deadline', () => {
    const { run } = runOf([[1, 'bump-clock', { ...on('cache'), 'clock-offsets': { cache: 86_400 } }]]);
    expect(excuseOutage({ nodes: [] }, run)?.id).toBe('clock');
  });

  it.each([
    ['error', undefined],
    ['hanging', 'hanging-call'],
    ['running', undefined],
  ] as const)('a disturbed call that ends as %s', (ending, id) => {
    const call = { step: { name: 'order', kind: 'action' }, ending, disturbance: 'kill' } as const;
    expect(excuseOpenCall(call, runOf([]).run)?.id).toBe(id);
  });

  it('an upgrade of its service excuses a node only around that time', () => {
    const upgrade: Call = [10, 'upgrade', { version: '2', targets: ['db'] }];
    expect(rulings([upgrade], [exitAt(5), exitAt(11)])).toEqual(['crash', 'service-down']);
  });

  it('a cut link excuses only the nodes at its ends, and each node is judged by what it uses', () => {
    const cut: Call = [1, 'start-partition', { grudge: { db: ['cache'], cache: ['db'] } }];
    const exits = [exitAt(5), exitAt(5, { node: 'cache' })];
    const { run } = runOf([cut]);
    expect(exits.map((exit) => excuseExit(exit, run)?.id)).toEqual([undefined, 'service-down']);
  });

  it.each([
    [[['app'], ['db']], 'service-down'],
    [[['db'], ['cache']], undefined],
  ])('a delay between %j', (between, id) => {
    const faults = faultBands(['delay']);
    const { run } = runOf([[1, 'start-delay', { targets: between.flat(), between }]], {}, { faults });
    expect(excuseExit(exitAt(5), run)?.id).toBe(id);
  });
});

it('exit code 0 is excused only under a restart policy, and not after an exception', () => {
  const lastWords =
    'Traceback (most recent call last):\n  File "/srv/a.py", line 9, in work\nValueError: bad job';
  const exits = [{}, { isSupervised: undefined }, { lastWords }, { code: 1 }].map((more, i) =>
    exitAt(i, { code: 0, ...more }),
  );
  expect(rulings([], exits)).toEqual(['recycling', 'crash', 'crash', 'crash']);
});

it('end of file and a listed error are outages, but only while a service is down', () => {
  const dying = (error: string, more = {}) =>
    exitAt(2, {
      lastWords: `Exception in thread "main" ${error}\n\tat shop.Main.main(Main.java:7)`,
      ...more,
    });
  const exits = [
    dying('java.io.EOFException'),
    dying('shop.NoLeaderException', { hasListedOutage: true }),
    dying('shop.NoLeaderException'),
    dying('java.lang.NullPointerException', { hasListedOutage: true }),
  ];
  expect(rulings(killed('db', 1), exits)).toEqual(['service-down', 'service-down', 'crash', 'crash']);
  expect(rulings([], exits)).toEqual(['crash', 'crash', 'crash', 'crash']);
});

it('a shutdown that needed SIGKILL is listed', () => {
  const calls: Call[] = [
    [1, 'terminate', on('db', { neededSigkill: true })],
    [2, 'terminate', on('app')],
  ];
  const { run } = runOf(calls, { hungAtEnd: ['cache'] }, { faults: faultBands(['terminate']) });
  expect(sorted(checkShutdowns(run)).excused.map(({ signature }) => signature)).toEqual([
    'db needed SIGKILL',
    'cache needed SIGKILL',
  ]);
});
