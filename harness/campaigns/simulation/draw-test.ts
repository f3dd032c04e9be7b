// The test of a store that a seed of `faultline fuzz` stands for. Pure.

import { Stream } from '../../core/random.ts';

export interface StoreSearch {
  readonly system: string;
  readonly workload: string;
  /** From which the faults of a test are drawn. */
  readonly faults: readonly string[];
  /** Those of them that find most. */
  readonly frequent: readonly string[];
  /** Absent: drawn. */
  readonly nodes?: string;
  /** Flags that say what the store promises, with their values. */
  readonly promise?: readonly string[];
  /** Its nodes may not lose their power all together. */
  readonly syncsLater?: boolean;
  /** The workload can be judged during the run. */
  readonly endsEarly?: boolean;
  /** Its clients can go on to other nodes, and no promise depends on where they are. */
  readonly canFollowLeader?: boolean;
}

/** What these faults hit in most of the tests: there they find most. */
const bestTargets: Readonly<Record<string, readonly string[]>> = {
  partition: ['leader', 'each-leader'],
  power: ['all'],
  pause: ['leader', 'leader', 'leader'],
  kill: ['leader'],
};

/**
 * For damage in the middle of a log. Most writes are the last one of their key, so that a lost one stays visible. Few operations
 * leave time for more changes of the leader, and keep a new leader's log shorter than that of the old one.
 */
const forOldData = { 'time-limit': '40s', rate: '25', 'ops-per-key': '4' };

/** The arguments of `faultline`. Each choice has a stream, so that a new choice does not change the others. */
export function drawTest(search: StoreSearch, seed: number): readonly string[] {
  const { system, workload, nodes } = search;
  const stream = Stream.of(seed).fork('store test');
  const oneOf = (what: string, choices: readonly string[]): string =>
    choices[Math.floor(stream.fork(what).draw(0) * choices.length)] ?? '';
  const drawn = drawFaults(search, seed, stream).map((fault) => {
    const isExcused = nodes === '1' || (fault === 'power' && search.syncsLater === true);
    const targets = isExcused ? [] : (bestTargets[fault] ?? []);
    return oneOf(`aim ${fault}`, [...targets.map((target) => `${fault}:${target}`), fault]);
  });
  // Small clusters are faster.
  const size = nodes ?? (drawn.length < 2 ? '3' : oneOf('nodes', ['3', '3', '5']));
  const hasPause = drawn.some(isPause);
  // An old leader is seen only if calls wait for it as it resumes: many calls, of clients that stay at their node.
  const checksOldData = workload === 'register' && !hasPause && stream.fork('old data').draw(0) < 1 / 2;
  const flags = {
    env: 'sim',
    system,
    nodes: size,
    nemesis: drawn.length === 0 ? 'none' : drawn.join(','),
    'nemesis-interval': oneOf('interval', intervalsFor(drawn)),
    // A start takes as much processor time as ten simulated seconds.
    'time-limit': '20s',
    'warm-up': '500ms',
    rate: '80',
    // With one client more than nodes, some nodes only get reads. A deposed leader that gets a write often notices, and answers no more.
    concurrency: oneOf('concurrency', ['2n', '2n', String(Number(size) + 1)]),
    // Clients that wait for an old leader neither write to the new one nor read what the old one still has. Patient ones see what
    // the store does with requests that it repeats.
    'op-timeout': oneOf('timeout', drawn.length < 2 ? ['300ms', '500ms', '1s'] : ['300ms', '1s', '3s']),
    values: oneOf('values', ['unique', 'unique', 'unique', 'small']),
    ...(checksOldData && forOldData),
    seed: String(seed),
  };
  const waits = hasPause && stream.fork('wait for resume').draw(0) < 3 / 4;
  return [
    'test',
    workload,
    ...Object.entries(flags).flatMap(([flag, value]) => [`--${flag}`, value]),
    ...(waits ? ['--wait-for-resume'] : []),
    ...(checksOldData ? ['--reread-keys'] : []),
    ...(checksOldData && search.canFollowLeader === true ? ['--follow-leader'] : []),
    ...(search.promise ?? []),
    ...(search.endsEarly === true ? ['--fail-fast'] : []),
  ];
}

function isPause(fault: string): boolean {
  return fault.startsWith('pause');
}

/** Some mistakes need faults that follow each other within an election time-out, others one that outlasts it, as two leaders do. */
function intervalsFor(faults: readonly string[]): readonly string[] {
  if (faults.includes('crash-voter')) return ['10ms..2s'];
  // A pause shows most once another leader has written. Common libraries take up to three seconds to elect one.
  return isPause(faults[0] ?? '') ? ['10ms..3s', '10ms..6s', '10ms..6s'] : ['10ms..1s', '10ms..3s'];
}

/**
 * Seeds take turns: each of the frequent faults leads one, then any fault does. They are alone in the first round, with another fault
 * in the second, with two in the third, and alone again.
 */
function drawFaults({ faults, frequent }: StoreSearch, seed: number, stream: Stream): readonly string[] {
  const turns = frequent.length + 1;
  const first = frequent[(seed - 1) % turns];
  const rank = (fault: string): number => {
    if (fault === first) return 0;
    const draw = stream.fork(`fault ${fault}`).draw(0);
    return first !== undefined && frequent.includes(fault) ? draw / 4 : draw;
  };
  const count = 1 + (Math.floor((seed - 1) / turns) % 3);
  return faults.toSorted((a, b) => rank(a) - rank(b)).slice(0, count);
}
