// Draws combinations of a store's bugs and habits, faults, accepted violations and commands. Pure.

import { type Random, Stream } from '../../core/random.ts';

/** For each bug of store/server.c, the role whose restart is certain to trigger it. */
const restartTriggers = {
  'loses-data': 'db',
  hangs: 'db',
  'hangs-later': 'db',
  'never-returns': 'standby',
  'hangs-on-clock': undefined,
  'forbidden-line': undefined,
  'floods-log': undefined,
  crashes: undefined,
} as const;

export type Bug = keyof typeof restartTriggers;

/** The bugs that a combination may accept. */
export const signatures = {
  crashes: 'crash: panic: the index is damaged',
  'floods-log': 'log: ERROR metrics are not configured',
} as const;

type AcceptedBug = keyof typeof signatures;

const habitsByLayout = {
  nodes: ['slow-start', 'noisy-logs'],
  roles: ['slow-start', 'noisy-logs', 'setup-job', 'sidecars', 'exits-without-db'],
} as const;

export interface Combination {
  readonly seed: number;
  /** Two identical nodes, or an app with a database and a standby. */
  readonly layout: keyof typeof habitsByLayout;
  readonly habits: readonly string[];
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
  const bug = random.next() < 0.4 ? undefined : random.pick(Object.keys(restartTriggers) as Bug[]);
  const layout = bug === 'never-returns' || random.next() < 2 / 3 ? 'roles' : 'nodes';
  const habits = habitsByLayout[layout].filter(() => random.next() < 1 / 3);
  const others =
    layout === 'roles' ? ['app', 'standby', ...(habits.includes('sidecars') ? ['admin'] : [])] : ['n2'];
  const victim = victimOf({ bug, layout }) ?? nodeOfRole('db', layout);
  const targets = random.shuffle([...new Set([victim, ...others.filter(() => random.next() < 1 / 2)])]);
  const kills = random.next() < 1 / 3 ? ['kill'] : targets.map((target) => `kill:${target}`);
  const more =
    bug === 'hangs-on-clock' ? ['clock'] : random.pick([[], [], ['pause'], ['partition'], ['clock']]);
  const command = random.pick(['test', 'test', 'test', 'gate', 'gate', 'fuzz'] as const);
  return { seed, layout, habits, bug, accepted: [], nemesis: [...kills, ...more], command, isSharded: false };
}

function harmlessChanges(base: Combination, random: Random): readonly Partial<Combination>[] {
  const { layout, habits, bug, nemesis } = base;
  // A single test can neither accept a violation nor be sharded.
  const command = base.command === 'test' ? 'gate' : base.command;
  const acceptable = (Object.keys(signatures) as AcceptedBug[]).filter((each) => each !== bug);
  return [
    ...acceptable.map((each) => ({ command, accepted: [each] })),
    { command, isSharded: true, accepted: acceptable.filter(() => random.next() < 1 / 4) },
    ...(layout === 'roles' && !habits.includes('sidecars') ? [{ habits: [...habits, 'sidecars'] }] : []),
    ...(nemesis.filter((entry) => entry.startsWith('kill:')).length > 1
      ? [{ nemesis: nemesis.toReversed() }]
      : []),
  ];
}

/** The target whose kill triggers the bug. */
export function victimOf({ bug, layout }: Pick<Combination, 'bug' | 'layout'>): string | undefined {
  const role = bug && restartTriggers[bug];
  return role && nodeOfRole(role, layout);
}

function nodeOfRole(role: string, layout: Combination['layout']): string {
  return layout === 'nodes' ? 'n1' : role;
}

export function describeCombination({
  command,
  isSharded,
  layout,
  bug,
  accepted,
  habits,
  nemesis,
}: Combination): string {
  return [
    isSharded ? `${command} and merge` : command,
    layout,
    bug ?? 'correct',
    ...accepted.map((each) => `accepting ${each}`),
    ...habits,
    `--nemesis ${nemesis.join()}`,
  ].join(', ');
}
