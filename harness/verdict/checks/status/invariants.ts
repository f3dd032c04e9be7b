// The invariants of the internal state that nodes report, such as one leader per term.

import type { Period } from '../../../../checkers/raft/stale-senders.ts';
import { nanosPerSecond } from '../../../core/time/clock.ts';
import type { StatusSample } from '../../../facts/status-lines.ts';

/** The names in results and in `--allow`. */
export const invariantNames = [
  'two-leaders',
  'diverged',
  'term-lost',
  'term-decreased',
  'commitIndex-decreased',
  'appliedIndex-decreased',
  'matchIndex-decreased',
  'applied-past-commit',
  'members-diverged',
] as const;

export type BrokenInvariant = {
  readonly invariant: (typeof invariantNames)[number];
  readonly sentence: string;
  /** The node and the time of the later of the two samples that contradict each other. */
  readonly node: string;
  readonly time: number;
};

export const counterNames = {
  term: 'term',
  commitIndex: 'commit index',
  appliedIndex: 'applied index',
} as const;
export type Counter = keyof typeof counterNames;
export const counters = Object.keys(counterNames) as readonly Counter[];

/**
 * `samples` and the result are in order of time. `membershipChanges` are the periods in which a node was removed or added. Until the run
 * has ended, no sample may have shown the commit index that a snapshot was made at.
 */
export function brokenInvariants(
  samples: readonly StatusSample[],
  membershipChanges: readonly Period[] = [],
  isPartial = false,
): readonly BrokenInvariant[] {
  const maxCommitIndex = samples.reduce((max, { commitIndex = 0 }) => Math.max(max, commitIndex), 0);
  return [
    ...twoLeaders(samples),
    ...divergences(samples),
    ...samplesByNode(samples).flatMap((own) => [
      ...regressions(own),
      ...lostTerms(own),
      ...matchRegressions(own, membershipChanges),
      ...uncommittedApplies(own, isPartial ? Infinity : maxCommitIndex),
    ]),
  ].sort((a, b) => a.time - b.time);
}

export function samplesByNode(samples: readonly StatusSample[]): readonly (readonly StatusSample[])[] {
  return [...Map.groupBy(samples, ({ node }) => node).values()];
}

/** Also accepts the way that libraries print their enums: `StateLeader`, `RAFT_STATE_LEADER`, `Role::Leader`, `LEADING`. */
export function isLeader({ role = '' }: StatusSample): boolean {
  return /^(?:.*(?:state|role|status|raft)[_ -]?|.*[.:])?lead(?:er|ing)(?:[_ -]?state)?$/i.test(role.trim());
}

function* twoLeaders(samples: readonly StatusSample[]): Generator<BrokenInvariant> {
  const leaders = new Map<number, StatusSample>();
  const reported = new Set<number>();
  for (const sample of samples) {
    const { term, node, time } = sample;
    if (term === undefined || !isLeader(sample) || reported.has(term)) continue;
    const first = leaders.getOrInsert(term, sample);
    if (first.node === node) continue;
    reported.add(term);
    const sentence = `two leaders in term ${term}: ${first.node} ${at(first)} and ${node} ${at(sample)}`;
    yield { invariant: 'two-leaders', sentence, node, time };
  }
}

function* divergences(samples: readonly StatusSample[]): Generator<BrokenInvariant> {
  const firsts = new Map<string, StatusSample>();
  for (const sample of samples) {
    const { hash, hashAt, node, time } = sample;
    if (hash === undefined || hashAt === undefined) continue;
    const first = firsts.getOrInsert(hashAt, sample);
    if (first.hash === hash) continue;
    const sentence = `states diverged at index ${hashAt}: ${first.node} had hash ${first.hash} ${at(first)}, and ${node} had ${hash} ${at(sample)}`;
    yield { invariant: 'diverged', sentence, node, time };
  }
}

/** Checks one node's samples. Raft's commit and applied indexes are volatile, so they may decrease after a restart. */
function* regressions(samples: readonly StatusSample[]): Generator<BrokenInvariant> {
  for (const counter of counters) {
    let before: StatusSample | undefined;
    for (const sample of samples) {
      const { node, time, [counter]: value } = sample;
      if (value === undefined) continue;
      if (before?.incarnation === sample.incarnation && value < (before[counter] ?? 0)) {
        const sentence = `${node}'s ${counterNames[counter]} decreased without a restart, from ${before[counter]} ${at(before)} to ${value} ${at(sample)}`;
        yield { invariant: `${counter}-decreased`, sentence, node, time };
      }
      before = sample;
    }
  }
}

/**
 * Checks one node's samples. A node may report a new term just before syncing it, and lose it in a crash. A term therefore
 * has to survive a restart only once the node has been seen to advance twice in it.
 */
function* lostTerms(samples: readonly StatusSample[]): Generator<BrokenInvariant> {
  const progressOf = ({ appliedIndex, commitIndex }: StatusSample): number =>
    appliedIndex ?? commitIndex ?? 0;
  let durable: StatusSample | undefined;
  let before: StatusSample | undefined;
  let advances = 0;
  for (const sample of samples) {
    const { term, node, time, generation, incarnation } = sample;
    if (term === undefined) continue;
    if (
      durable?.generation === generation &&
      durable.incarnation !== incarnation &&
      term < (durable.term ?? 0)
    ) {
      const sentence = `${node} lost its term in a restart: it had term ${durable.term} ${at(durable)}, but term ${term} ${at(sample)}`;
      yield { invariant: 'term-lost', sentence, node, time };
      durable = undefined;
    }
    if (before?.incarnation !== incarnation || before.term !== term) advances = 0;
    else if (progressOf(sample) > progressOf(before)) advances++;
    if (advances >= 2) durable = sample;
    before = sample;
  }
}

/** Checks one node's samples. A leader resets its match indexes when it is elected, and when a follower joins. */
function* matchRegressions(
  samples: readonly StatusSample[],
  membershipChanges: readonly Period[],
): Generator<BrokenInvariant> {
  for (const [before, sample] of matchIndexPairs(samples)) {
    if (membershipChanges.some(({ from, to }) => from <= sample.time && to >= before.time)) continue;
    const { node, time, term, matchIndex = {} } = sample;
    for (const [follower, index] of Object.entries(matchIndex)) {
      const earlier = before.matchIndex?.[follower] ?? index;
      if (index >= earlier) continue;
      const sentence = `${node}'s match index for ${follower} decreased while it led term ${term}, from ${earlier} ${at(before)} to ${index} ${at(sample)}`;
      yield { invariant: 'matchIndex-decreased', sentence, node, time };
    }
  }
}

/** One node's consecutive samples with match indexes from the same term as the leader. */
export function matchIndexPairs(
  samples: readonly StatusSample[],
): readonly (readonly [StatusSample, StatusSample])[] {
  const leading = samples.filter(
    (each) => isLeader(each) && each.term !== undefined && each.matchIndex !== undefined,
  );
  return leading.flatMap((sample, i) => {
    const before = leading[i - 1];
    return before?.incarnation === sample.incarnation && before.term === sample.term
      ? [[before, sample] as const]
      : [];
  });
}

/**
 * Checks one node's samples. A sample need not be atomic, so an applied index is compared with the commit index of the next
 * sample. A restarted node may replay its log before it learns the commit index, and a follower may jump ahead by
 * installing a snapshot of entries that another node has committed. One that advances in consecutive samples is applying its log.
 */
function* uncommittedApplies(
  all: readonly StatusSample[],
  maxCommitIndex: number,
): Generator<BrokenInvariant> {
  const samples = all.filter(hasBothIndexes);
  let committed = 0;
  let recovered = 0;
  let hasJumped = false;
  for (const [i, sample] of samples.entries()) {
    const [before, next] = [samples[i - 1], samples[i + 1]];
    const { node, incarnation, appliedIndex } = sample;
    committed = Math.max(committed, sample.commitIndex);
    if (before?.incarnation !== incarnation) {
      recovered = Math.max(recovered, before?.appliedIndex ?? 0);
      hasJumped = false;
    }
    if (before?.incarnation !== incarnation || next?.incarnation !== incarnation) continue;
    const isReplaying = appliedIndex <= recovered || (incarnation > 1 && next.commitIndex === 0);
    if (appliedIndex <= Math.max(committed, next.commitIndex, before.appliedIndex)) hasJumped = false;
    else if (!isReplaying) {
      const mayBeSnapshot = !hasJumped && !isLeader(before) && appliedIndex <= maxCommitIndex;
      hasJumped = true;
      if (mayBeSnapshot) continue;
      const sentence = `${node} applied uncommitted entries: its applied index advanced to ${appliedIndex} ${at(sample)}, but its commit index was only ${next.commitIndex} ${at(next)}`;
      yield { invariant: 'applied-past-commit', sentence, node, time: next.time };
    }
  }
}

export function hasBothIndexes(
  sample: StatusSample,
): sample is StatusSample & Record<'commitIndex' | 'appliedIndex', number> {
  return sample.commitIndex !== undefined && sample.appliedIndex !== undefined;
}

function at({ time }: StatusSample): string {
  return `at ${(time / nanosPerSecond).toFixed(2)} s`;
}
