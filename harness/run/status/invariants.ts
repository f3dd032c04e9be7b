// Checks the internal state that nodes reported: one leader per term, no regression, and equal hashes at equal indexes. Pure.

import type { Checker } from '../../../checkers/checker.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../checkers/plural.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import { damagedNodes } from '../nemesis/files/damaged-nodes.ts';
import { isSample, type StatusLine, type StatusSample } from './status-file.ts';

export const invariants = 'invariants';

export type BrokenInvariant = {
  readonly invariant: 'two-leaders' | 'diverged' | 'term-lost' | `${Counter}-decreased`;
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

const maxDetails = 50;

export function invariantChecker(lines: readonly StatusLine[]): Checker {
  return {
    name: invariants,
    async check(history) {
      // A node whose files were corrupted may report anything.
      const damaged = damagedNodes(history);
      const samples = lines.filter(isSample).filter(({ node }) => !damaged.has(node));
      if (samples.length === 0) {
        const [reason = 'no status was sampled'] = lines.flatMap((line) =>
          isSample(line) ? [] : line.error,
        );
        return { validity: 'unknown', summary: `status never returned a result: ${reason}` };
      }
      const broken = brokenInvariants(samples);
      if (broken.length === 0) return { validity: 'valid', summary: whatHeld(samples) };
      const firsts = broken.filter(
        (each, i) => i === broken.findIndex((one) => one.invariant === each.invariant),
      );
      return {
        validity: 'invalid',
        summary: firsts.map(({ sentence }) => sentence).join('; '),
        details: [...new Set([...firsts, ...broken])].slice(0, maxDetails),
      };
    },
  };
}

/** `samples` and the result are in order of time. */
export function brokenInvariants(samples: readonly StatusSample[]): readonly BrokenInvariant[] {
  const nodes = [...new Set(samples.map(({ node }) => node))];
  const ofNodes = nodes.map((name) => samples.filter(({ node }) => node === name));
  return [
    ...twoLeaders(samples),
    ...divergences(samples),
    ...ofNodes.flatMap((own) => [...regressions(own), ...lostTerms(own)]),
  ].sort((a, b) => a.time - b.time);
}

export function isLeader({ role }: StatusSample): boolean {
  return role?.toLowerCase() === 'leader';
}

function* twoLeaders(samples: readonly StatusSample[]): Generator<BrokenInvariant> {
  const leaders = new Map<number, StatusSample>();
  const reported = new Set<number>();
  for (const sample of samples) {
    const { term, node, time } = sample;
    if (term === undefined || !isLeader(sample) || reported.has(term)) continue;
    const first = leaders.get(term) ?? sample;
    leaders.set(term, first);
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
    const first = firsts.get(hashAt) ?? sample;
    firsts.set(hashAt, first);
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

/** Names only what the samples could have shown. */
function whatHeld(samples: readonly StatusSample[]): string {
  const reported = counters.filter((counter) => samples.some((sample) => sample[counter] !== undefined));
  const hashed = samples.flatMap(({ hashAt, node }) =>
    hashAt === undefined ? [] : [[hashAt, node] as const],
  );
  const lastNodes = new Map(hashed);
  const compared = new Set(
    hashed.filter(([index, node]) => lastNodes.get(index) !== node).map(([index]) => index),
  );
  const held = [
    ...(samples.some((sample) => sample.term !== undefined && isLeader(sample))
      ? ['one leader per term']
      : []),
    ...(reported.length > 0
      ? [`no regression of ${reported.map((name) => counterNames[name]).join(' or ')}`]
      : []),
    ...(compared.size > 0
      ? [`equal hashes at ${compared.size} ${compared.size === 1 ? 'index' : 'indexes'}`]
      : []),
  ];
  return `${plural(samples.length, 'status sample')}: ${held.length === 0 ? 'nothing to compare' : list(held)}`;
}

function at({ time }: StatusSample): string {
  return `at ${(time / nanosPerSecond).toFixed(2)} s`;
}
