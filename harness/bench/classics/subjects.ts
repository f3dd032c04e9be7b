// The stores that each classic scenario must convict, and those that it must pass.

import type { classicScenarios } from '../../../workloads/classic-scenarios.ts';
import { scriptPath } from '../../core/process/script-path.ts';

export type ClassicName = (typeof classicScenarios)[number]['name'];

export interface Subject {
  readonly name: string;
  readonly system: string;
  /** A mutant of the built-in register. */
  readonly mutant?: string;
  /** An injected bug of the small Raft store. */
  readonly raftBug?: string;
}

export interface BuggySubject extends Subject {
  readonly scenario: ClassicName;
  /** The signatures of the violations that belong to its bug. */
  readonly symptoms: readonly string[];
  /** Another scenario that must not convict it, or the steps would not matter. Absent if any change of leader can expose the bug. */
  readonly control?: ClassicName;
}

const raftStore = scriptPath('../harness/bench/raft-rules/testdata/store.mjs');

const mutant = (name: string): Subject => ({ name: `register ${name}`, system: 'register', mutant: name });
const raftBug = (name: string): Subject => ({ name: `raft-store ${name}`, system: raftStore, raftBug: name });

export const correctSubjects: readonly Subject[] = [
  { name: 'register', system: 'register' },
  { name: 'raft-store', system: raftStore },
  { name: 'etcd', system: 'etcd' },
];

/** A node whose log has diverged lacks a write, which looks stale or lost depending on the later reads. */
const missingWrite = ['stale-read', 'lost-write', 'reads-backwards'];

export const buggySubjects: readonly BuggySubject[] = [
  { scenario: 'deposed-leader', ...mutant('stale-read'), symptoms: ['stale-read'], control: 'power-loss' },
  { scenario: 'deposed-leader', ...raftBug('local-reads'), symptoms: ['stale-read'] },
  {
    scenario: 'skewed-lease',
    ...mutant('wall-clock-lease'),
    symptoms: ['stale-read'],
    control: 'deposed-leader',
  },
  { scenario: 'forgotten-vote', ...mutant('forgotten-term'), symptoms: missingWrite, control: 'figure-8' },
  {
    scenario: 'forgotten-vote',
    ...raftBug('vote-not-saved'),
    symptoms: ['invariant: two-votes'],
    control: 'figure-8',
  },
  { scenario: 'figure-8', ...mutant('figure-8'), symptoms: missingWrite, control: 'deposed-leader' },
  {
    scenario: 'figure-8',
    ...raftBug('commit-old-term'),
    symptoms: ['invariant: old-term-committed'],
    control: 'deposed-leader',
  },
  { scenario: 'power-loss', ...mutant('no-sync'), symptoms: ['lost-write'], control: 'deposed-leader' },
  { scenario: 'power-loss', ...raftBug('entries-not-synced'), symptoms: ['lost-write'], control: 'figure-8' },
];
