// What the faults of a run have done to each node, shared by all faults so that they do not contradict each other: a dead node is
// not paused, a paused one not killed, and a running one, or one with a full disk, not started.

import type { NodeName, ProcessState } from '../../core/environment.ts';
import {
  type DiskAction,
  type DiskFaultName,
  diskFaults,
  failingDiskFaults,
  type NamedDiskFault,
  slowDiskFaults,
} from '../../facts/disk-faults.ts';

export type NodeAction = keyof typeof processRules | DiskAction;

/** A fault condition that the state of the node's process does not reveal. */
export type Condition =
  | 'frozen'
  | 'off'
  | 'slow-cpu'
  | 'slow-thread'
  | DiskFaultName
  | 'damaged'
  /** The node's disk may lack writes that it has acknowledged; see await-replication.ts. */
  | 'behind'
  /** A call with `force` has destroyed this node's data, so nothing is postponed to make it safe. */
  | 'unprotected'
  /**
   * The node is not, or may not be, a cluster member. Some stores stop a removed node's process and
   * do not let it restart.
   */
  | 'removed'
  /** A removed node has been wiped, and its new process is to become a member. */
  | 'joining'
  /** A call in the background is stopping, wiping or starting the node. */
  | 'reserved';

export type Permission =
  | {
      readonly allowed: true;
      readonly to: ProcessState;
      /**
       * An alternative result: a process may exit or keep running if its disk is full, its data is corrupt, or its node was
       * removed.
       */
      readonly or?: ProcessState;
    }
  | {
      readonly allowed: false;
      readonly reason: string;
      /** There is nothing to heal. */
      readonly isHealthy?: true;
    };

interface Refusal {
  readonly reason: string;
}

interface Rule {
  /** The result for each state, one of two possible results, or why the action is refused. */
  readonly from: Readonly<
    Record<ProcessState, ProcessState | readonly [ProcessState, ProcessState] | Refusal>
  >;
  /** Refused while one of these holds. */
  readonly unless?: readonly Condition[];
  /** Skipped unless this condition holds, because there is nothing to heal. */
  readonly onlyIf?: Condition;
  /** Set before the action runs, so that a half-done action is also healed. */
  readonly begins?: Condition;
  /** Cleared once the action is verified. */
  readonly ends?: Condition;
}

const running: Refusal = { reason: 'it is running' };
const paused: Refusal = { reason: 'it is paused' };
const dead: Refusal = { reason: 'it is dead' };

/** A paused process is not killed, because the later resume would find nothing to resume. */
const fromRunning = (to: ProcessState | readonly [ProcessState, ProcessState]): Rule['from'] => ({
  running: to,
  paused,
  dead,
});
/** A process may exit as soon as it runs again, for example on a watchdog timeout. That is reported as a crash. */
const fromPaused: Rule['from'] = { running, paused: ['running', 'dead'], dead };
const fromDead: Rule['from'] = { running, paused, dead: 'running' };
const unchanged: Rule['from'] = { running: 'running', paused: 'paused', dead: 'dead' };

/** A graceful shutdown could exceed its timeout. */
const stalled = ['slow-thread', ...slowDiskFaults] as const;
/** The machine cannot run commands. */
const outOfReach = ['frozen', 'off'] as const;

const recreating = diskFaults.filter(({ recreatesMachine }) => recreatesMachine).map(({ name }) => name);

const processRules = {
  kill: { from: fromRunning('dead') },
  terminate: { from: fromRunning('dead'), unless: stalled },
  'crash-loop': { from: fromRunning('dead'), unless: failingDiskFaults },
  start: { from: fromDead, unless: failingDiskFaults },
  // CPU and disk faults are healed before dead nodes are started, which is impossible on a machine that is off.
  'power-off': { from: fromRunning('dead'), unless: ['slow-cpu', ...failingDiskFaults], begins: 'off' },
  'power-on': { from: fromDead, unless: failingDiskFaults, ends: 'off' },
  pause: { from: fromRunning('paused') },
  resume: { from: fromPaused, ends: 'frozen' },
  freeze: { from: fromRunning('paused'), begins: 'frozen' },
  thaw: { from: fromPaused, ends: 'frozen' },
  'limit-cpu': { from: fromRunning('running'), unless: ['slow-cpu', ...recreating], begins: 'slow-cpu' },
  'unlimit-cpu': { from: unchanged, unless: outOfReach, onlyIf: 'slow-cpu', ends: 'slow-cpu' },
  'slow-down-thread': { from: fromRunning('running'), unless: ['slow-thread'], begins: 'slow-thread' },
  'speed-up-thread': { from: unchanged, onlyIf: 'slow-thread', ends: 'slow-thread' },
  // Corruption may surface much later, so this condition is never cleared.
  corrupt: { from: fromRunning(['running', 'dead']), unless: failingDiskFaults, begins: 'damaged' },
  mend: { from: fromDead, unless: [...outOfReach, ...failingDiskFaults], onlyIf: 'damaged' },
} as const satisfies Readonly<Record<string, Rule>>;

function diskRules({
  name,
  disk,
  effect,
  recreatesMachine,
  inject,
  heal,
}: NamedDiskFault): [DiskAction, Rule][] {
  const isSlow = disk === 'slows';
  // Refusing to start on what is left of its data is correct.
  const healed = disk === 'drops' ? (['running', 'dead'] as const) : 'running';
  const healing: Rule = isSlow
    ? { from: unchanged }
    : {
        from: { running: healed, paused: effect === 'kills' ? paused : 'paused', dead: healed },
        unless: outOfReach,
      };
  const injecting: Rule = isSlow
    ? { from: fromRunning('running'), unless: [name] }
    : {
        from: fromRunning(['running', 'dead']),
        unless: recreatesMachine ? ['slow-cpu', ...failingDiskFaults] : failingDiskFaults,
      };
  return [
    [inject.action, { ...injecting, begins: name }],
    [heal.action, { ...healing, onlyIf: name, ends: name }],
  ];
}

const rules: Readonly<Record<NodeAction, Rule>> = {
  ...processRules,
  ...(Object.fromEntries(diskFaults.flatMap(diskRules)) as Record<DiskAction, Rule>),
};

const conditionTexts: Readonly<Record<Condition, string>> = {
  frozen: 'its machine is frozen',
  off: 'its machine is powered off',
  'slow-cpu': 'its CPU is limited',
  'slow-thread': 'one of its threads is delayed',
  ...(Object.fromEntries(diskFaults.map(({ name, state }) => [name, state])) as Record<
    DiskFaultName,
    string
  >),
  damaged: 'its data is corrupted',
  behind: 'its data is outdated',
  unprotected: 'a forced call has destroyed its data',
  removed: 'it was removed from the cluster',
  joining: 'it is joining the cluster',
  reserved: 'another fault is restarting it',
};

export function permission(
  state: ProcessState,
  action: NodeAction,
  has: (condition: Condition) => boolean = () => false,
): Permission {
  const { from, unless = [], onlyIf }: Rule = rules[action];
  if (onlyIf !== undefined && !has(onlyIf))
    return {
      allowed: false,
      reason: conditionTexts[onlyIf].replace(/ (?:is|are) /, '$&not '),
      isHealthy: true,
    };
  const obstacle = unless.find(has);
  if (obstacle !== undefined) return { allowed: false, reason: conditionTexts[obstacle] };
  const next = from[state];
  if (next !== running && has('reserved')) return { allowed: false, reason: conditionTexts.reserved };
  if (typeof next === 'string') {
    const mayRefuse = next === 'running' && (has('damaged') || has('removed'));
    return { allowed: true, to: next, ...(mayRefuse && { or: 'dead' }) };
  }
  if (!('reason' in next)) return { allowed: true, to: next[0], or: next[1] };
  // Only heals are refused for a running process.
  return { allowed: false, reason: next.reason, ...(next === running ? { isHealthy: true } : {}) };
}

export type NodeStates = ReturnType<typeof nodeStates>;

/** Assumes that all nodes are running; observations correct that. */
export function nodeStates(nodes: readonly NodeName[], now: () => number = () => 0) {
  const createdAt = now();
  const lastActions = new Map<NodeName, number>();
  const known = new Map<
    NodeName,
    { state: ProcessState; readonly conditions: Set<Condition>; readonly pausedProcesses: Set<string> }
  >(nodes.map((name) => [name, { state: 'running', conditions: new Set(), pausedProcesses: new Set() }]));
  const entryOf = (name: NodeName) => {
    const found = known.get(name);
    if (found === undefined) throw new Error(`no such node: ${name}`);
    return found;
  };
  return {
    state: (name: NodeName) => entryOf(name).state,
    /**
     * Records the state that the operating system reports. If it is unexpected, because the process stopped, started or
     * exited without a fault, returns the expected state.
     */
    observe(name: NodeName, seen: ProcessState): ProcessState | undefined {
      const node = entryOf(name);
      const expected = node.state;
      node.state = seen;
      if (seen === 'dead') node.pausedProcesses.clear();
      // A running process proves that its machine is neither frozen nor off, and that it was allowed to start.
      if (seen === 'running')
        for (const condition of [...outOfReach, 'behind'] as const) node.conditions.delete(condition);
      return expected === seen ? undefined : expected;
    },
    has: (name: NodeName, condition: Condition) => entryOf(name).conditions.has(condition),
    /** Whether the action is possible in the last known state. */
    allows: (name: NodeName, action: NodeAction): boolean =>
      permission(entryOf(name).state, action, (condition) => entryOf(name).conditions.has(condition)).allowed,
    /** For nodes with several processes: the ones that are paused while the others run. */
    pausedProcesses: (name: NodeName): Set<string> => entryOf(name).pausedProcesses,
    /** `behind` is set while the process is down. */
    set: (
      name: NodeName,
      condition: 'behind' | 'unprotected' | 'removed' | 'joining' | 'reserved' | 'damaged',
      holds: boolean,
    ): void => {
      if (holds) entryOf(name).conditions.add(condition);
      else entryOf(name).conditions.delete(condition);
    },
    /** What keeps a node from following the others; undefined if nothing does. */
    impairment(name: NodeName): string | undefined {
      const { state, conditions } = entryOf(name);
      if (state !== 'running') return `it is ${state}`;
      const obstacle = (['removed', 'slow-cpu', ...stalled, ...failingDiskFaults] as const).find((each) =>
        conditions.has(each),
      );
      return obstacle && conditionTexts[obstacle];
    },
    /** Whether a fault other than a kill is active on the node. */
    awaitsHeal(name: NodeName): boolean {
      const { state, conditions, pausedProcesses } = entryOf(name);
      const healed = ['slow-cpu', ...stalled, ...failingDiskFaults, ...outOfReach] as const;
      return state === 'paused' || pausedProcesses.size > 0 || healed.some((each) => conditions.has(each));
    },
    /** Why the machine cannot run commands; undefined if it can. */
    outOfReach(name: NodeName): string | undefined {
      const obstacle = outOfReach.find((condition) => entryOf(name).conditions.has(condition));
      return obstacle && conditionTexts[obstacle];
    },
    /** When a fault last acted on the node, which includes waiting for it to start, or else when the nemesis began. */
    changedAt: (name: NodeName): number => lastActions.get(name) ?? createdAt,
    /** Called before the action is tried. */
    begin(name: NodeName, action: NodeAction): void {
      const { begins }: Rule = rules[action];
      if (begins !== undefined) entryOf(name).conditions.add(begins);
    },
    /** Called when the action was confirmed. */
    end(name: NodeName, action: NodeAction): void {
      lastActions.set(name, now());
      const { ends }: Rule = rules[action];
      if (ends !== undefined) entryOf(name).conditions.delete(ends);
    },
  };
}
