// Draws combinations of a store's bugs and habits, faults, accepted violations and commands. Pure.

import { type Random, Stream } from '../../core/random.ts';

const workloads = ['register', 'kv', 'set', 'actions'] as const;
const layouts = ['roles', 'roles', 'nodes'] as const;
const otherFaults = ['none', 'none', 'pause', 'partition', 'clock', 'disk', 'membership'] as const;

type Workload = (typeof workloads)[number];
type Layout = (typeof layouts)[number];
type OtherFault = (typeof otherFaults)[number];

/** What a switch of store/server.c needs in order to show. */
interface Needs {
  readonly workload?: Workload;
  readonly layout?: Layout;
  /** Besides kills. */
  readonly fault?: OtherFault;
}

interface BugTraits extends Needs {
  /** The node whose restart is certain to trigger it. */
  readonly restartOf?: string;
  /** It only stops calls from succeeding. A correct store may do that too after a disk fault, so the two are not combined. */
  readonly isOutage?: true;
  /** It shows under a restart policy. */
  readonly isSupervised?: true;
}

const bugs = {
  'loses-data': { restartOf: 'db' },
  hangs: { restartOf: 'db', isOutage: true },
  'hangs-later': { restartOf: 'db', isOutage: true },
  'fails-in-part': { restartOf: 'db', isOutage: true },
  'broken-thread': { restartOf: 'db', isOutage: true },
  'frozen-replica': { restartOf: 'app-2', workload: 'set', layout: 'roles' },
  'stalls-late': { restartOf: 'db', workload: 'actions', isOutage: true },
  'dead-thread': { restartOf: 'db', workload: 'actions' },
  'loses-slow-job': { restartOf: 'db', workload: 'actions' },
  'never-returns': { restartOf: 'standby', layout: 'roles', isOutage: true },
  'hangs-on-clock': { fault: 'clock', isOutage: true },
  'forbidden-line': {},
  'floods-log': {},
  crashes: {},
  'refuses-jobs': { restartOf: 'db', workload: 'actions', isOutage: true },
  'replica-refuses-jobs': { restartOf: 'app-2', workload: 'actions', layout: 'roles', isOutage: true },
  'replica-misses-jobs': { restartOf: 'app-2', workload: 'actions', layout: 'roles' },
  'loses-jobs': { fault: 'disk', workload: 'actions' },
  'segfaults-on-io-error': { fault: 'disk' },
  'segfaults-on-join': { fault: 'membership', layout: 'nodes' },
  'aborts-on-join': { fault: 'membership', layout: 'nodes' },
  'type-error': { layout: 'roles', isSupervised: true },
  'uncaught-error': { layout: 'roles', isSupervised: true },
  'destroys-values': { restartOf: 'db', workload: 'register', isOutage: true },
  'stays-slow': { restartOf: 'db', isOutage: true },
  'refuses-cas': { restartOf: 'db', workload: 'register' },
  'logs-assertion': {},
  'forgets-old-jobs': { workload: 'actions' },
  'throttles-after-restart': { restartOf: 'db', isOutage: true },
  'fails-steadily': { isOutage: true },
  'fills-up': { isOutage: true },
  'stopped-replica': { workload: 'set', layout: 'roles' },
  'fails-after-idling': { workload: 'actions', isOutage: true },
  'logs-type-error': { restartOf: 'db' },
  // Its rerun does not crash, so no habit may record an event there.
  'crashes-at-start': { layout: 'nodes', workload: 'register', fault: 'none' },
} satisfies Record<string, BugTraits>;

const harmlessHabits = {
  'slow-start': {},
  'noisy-logs': {},
  'setup-job': { layout: 'roles' },
  sidecars: { layout: 'roles' },
  'exits-without-db': { layout: 'roles' },
  'idle-worker': { layout: 'roles' },
  'exits-on-removal': { fault: 'membership' },
  'stops-on-io-error': { fault: 'disk' },
  'aborts-on-io-error': { fault: 'disk' },
  'wall-clock-jobs': { workload: 'actions' },
  'sheds-load': {},
  'slow-workers': { workload: 'actions' },
  'expires-sessions': { workload: 'actions' },
  'lagging-replica': { workload: 'set', layout: 'roles' },
  quota: {},
  'slow-batch': { workload: 'actions' },
  'fixed-primary': { layout: 'nodes' },
  'rate-limit': {},
  'slow-repair': { workload: 'set', layout: 'roles' },
  throttles: {},
  'rare-errors': {},
  'cold-start': {},
} satisfies Record<string, Needs>;

export type Bug = keyof typeof bugs;
export type Habit = keyof typeof harmlessHabits;

/** No test can pass a store in which one of these shows, or find its bugs. */
export const undecidableHabits: readonly Habit[] = ['quota', 'slow-batch'];

export const allBugs = Object.keys(bugs) as readonly Bug[];
export const allHabits = Object.keys(harmlessHabits) as readonly Habit[];

const traitsOf = (bug: Bug | undefined): BugTraits => (bug === undefined ? {} : bugs[bug]);

/** The bugs that a combination may accept. */
export const signatures = {
  crashes: 'crash: panic: the index is damaged',
  'floods-log': 'log: ERROR metrics are not configured',
} as const;

type AcceptedBug = keyof typeof signatures;

export interface Combination {
  readonly seed: number;
  readonly workload: Workload;
  /** Three identical nodes, or two replicas of an app with a database and a standby. */
  readonly layout: Layout;
  readonly habits: readonly Habit[];
  /** The one bug that is not accepted. */
  readonly bug: Bug | undefined;
  readonly accepted: readonly AcceptedBug[];
  readonly nemesis: readonly string[];
  readonly command: 'test' | 'gate' | 'fuzz';
  /** The command runs in two shards, and `merge` gives the verdict. */
  readonly isSharded: boolean;
}

/** Each odd number is a new combination. The next number is the same with one change that must not turn a failure green. */
export function combinationAt(number: number): Combination {
  const seed = Math.ceil(number / 2);
  const random = Stream.of(seed).fork('combination').source();
  const base = drawBase(seed, random);
  return number % 2 === 1 ? base : { ...base, ...random.pick(harmlessChanges(base, random)) };
}

function drawBase(seed: number, random: Random): Combination {
  const bug = random.next() < 0.4 ? undefined : allBugs[seed % allBugs.length];
  const needs = traitsOf(bug);
  const isPossible = (each: OtherFault): boolean =>
    !(each === 'disk' && needs.isOutage) && !(each === 'membership' && needs.layout === 'roles');
  const fault = needs.fault ?? random.pick(otherFaults.filter(isPossible));
  const layout = fault === 'membership' ? 'nodes' : (needs.layout ?? random.pick(layouts));
  const workload = needs.workload ?? random.pick(workloads);
  const habits = drawHabits({ workload, layout, fault }, bug, random);
  const others =
    layout === 'roles' ? ['app', 'standby', ...(habits.includes('sidecars') ? ['admin'] : [])] : ['n2'];
  const database = nodeOfRole('db', layout);
  const victim = victimOf({ bug, layout }) ?? database;
  const targets = random.shuffle([
    victim,
    ...others.filter((each) => each !== victim && random.next() < 1 / 3),
  ]);
  const kills = random.next() < 1 / 3 ? ['kill'] : targets.map((target) => `kill:${target}`);
  const more = fault === 'disk' ? `${random.pick(['disk-error', 'disk-full'])}:${database}` : fault;
  const nemesis = fault === 'none' ? kills : [...kills, more];
  const command = random.pick(['test', 'test', 'test', 'gate', 'gate', 'fuzz'] as const);
  return { seed, workload, layout, habits, bug, accepted: [], nemesis, command, isSharded: false };
}

/** Few combinations have a given fault, so the habits that need one are likelier. */
function drawHabits(drawn: Required<Needs>, bug: Bug | undefined, random: Random): readonly Habit[] {
  return allHabits.filter((habit) => {
    const needs: Needs = harmlessHabits[habit];
    const fits = Object.entries(needs).every(([key, value]) => drawn[key as keyof Needs] === value);
    // A store that stops at a failed write cannot go on to acknowledge it.
    // One that refuses calls by design cannot show that a bug has the same effect.
    const hidesBug =
      (bug === 'loses-jobs' && needs.fault === 'disk') ||
      ((bug === 'stalls-late' || bug === 'fails-after-idling') && habit === 'expires-sessions') ||
      (bug === 'throttles-after-restart' && habit === 'throttles') ||
      (bug !== undefined && undecidableHabits.includes(habit));
    const chance = ['quota', 'rate-limit', 'throttles'].includes(habit)
      ? 1 / 8
      : needs.fault === undefined
        ? 1 / 3
        : 1 / 2;
    return fits && !hidesBug && random.next() < chance;
  });
}

/** Whether its jobs take longer than the default final timeout. */
export function hasBacklog({ bug, habits }: Combination): boolean {
  return bug === 'loses-slow-job' || habits.includes('slow-workers');
}

/** Whether the app has a restart policy. */
export function isSupervised({ bug, habits }: Combination): boolean {
  return traitsOf(bug).isSupervised === true || habits.includes('exits-without-db');
}

function harmlessChanges(base: Combination, random: Random): readonly Partial<Combination>[] {
  const { layout, habits, bug, nemesis } = base;
  // A single test can neither accept a violation nor be sharded.
  const command = base.command === 'test' ? 'gate' : base.command;
  const acceptable = (Object.keys(signatures) as AcceptedBug[]).filter((each) => each !== bug);
  return [
    ...acceptable.map((each) => ({ command, accepted: [each] })),
    { command, isSharded: true, accepted: acceptable.filter(() => random.next() < 1 / 4) },
    ...(layout === 'roles' && !habits.includes('sidecars')
      ? [{ habits: [...habits, 'sidecars' as const] }]
      : []),
    ...(nemesis.filter((entry) => entry.startsWith('kill:')).length > 1
      ? [{ nemesis: nemesis.toReversed() }]
      : []),
  ];
}

/** The target whose kill triggers the bug. */
export function victimOf({ bug, layout }: Pick<Combination, 'bug' | 'layout'>): string | undefined {
  const role = traitsOf(bug).restartOf;
  return role && nodeOfRole(role, layout);
}

function nodeOfRole(role: string, layout: Combination['layout']): string {
  return layout === 'nodes' ? 'n1' : role;
}

export function describeCombination({
  command,
  isSharded,
  workload,
  layout,
  bug,
  accepted,
  habits,
  nemesis,
}: Combination): string {
  return [
    isSharded ? `${command} and merge` : command,
    workload,
    layout,
    bug ?? 'correct',
    ...accepted.map((each) => `accepting ${each}`),
    ...habits,
    `--nemesis ${nemesis.join()}`,
  ].join(', ');
}
