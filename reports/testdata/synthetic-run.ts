// Runs for tests of reports, with generated histories: one that passes, and one with a stale read.

import { reasonInSentence } from '../../harness/stored/verdict-sentence.ts';
import type { Counterexample } from '../../checkers/counterexample.ts';
import { History } from '../../checkers/history/history.ts';
import type { Operation } from '../../checkers/history/operation.ts';
import type { Conclusion } from '../../checkers/checklist.ts';
import type { PlanSummary } from '../../harness/facts/plan-summary.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { bands, type Options, syntheticOps } from './synthetic-ops.ts';

export function staleCounterexample(history: History): Counterexample {
  const operations = history.operations().filter(({ call }) => call.key === 'k17');
  const [first, second_, read] = operations as [Operation, Operation, Operation];
  return {
    key: 'k17',
    shape: 'stale-read',
    sentence: `stale read: process ${read.process} on n2 read 1 although 2 had been written and acknowledged before the read began`,
    observed: [
      `Process ${first.process} on n1 wrote 1, acknowledged.`,
      `Process ${second_.process} on n3 wrote 2, acknowledged after that.`,
      `Then process ${read.process} on n2 read and got 1.`,
    ],
    because: [
      'write 1 must come before write 2: it was acknowledged before write 2 began.',
      'write 2 must come before the read: it was acknowledged before the read began.',
      'So the read can only see 2, but it returned 1.',
    ],
    operations,
    culprit: read.id,
    initial: {},
    longestOrder: [first.id, second_.id],
    deadEnds: [
      {
        order: [first.id, second_.id],
        stateBefore: '2',
        remaining: [{ id: read.id, why: 'it read 1 where the value was 2' }],
        remainingNotListed: 0,
      },
    ],
    operationsBefore: 58,
    from: history.time(first.invokedAt),
    to: history.time(read.completedAt),
  };
}

const plan: PlanSummary = {
  name: 'register',
  workload: 'register',
  model: 'cas-register',
  required: ['read', 'write', 'cas'],
  additions: [],
  goals: [],
  environment: 'local',
  system: { name: 'raft-register', version: '0.1.0', fsync: true },
  nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
  concurrency: 10,
  rate: 300,
  timeLimitMs: 20_000,
  opTimeoutMs: 300,
  seed: 7,
  faults: bands,
  command:
    'faultline test register --nodes 5 --nemesis partition,kill,pause --time-limit 20s --concurrency 10 --seed 7',
};

export function runOf(
  history: History,
  over: { conclusion?: Conclusion; sentence?: string; plan?: Partial<PlanSummary> } & Partial<
    Omit<TestRun, 'plan' | 'history'>
  > = {},
): TestRun {
  const { conclusion = 'valid', sentence = `the sentence for ${conclusion}`, plan: planOver, ...rest } = over;
  const validity = conclusion === 'violation' ? 'invalid' : conclusion === 'valid' ? 'valid' : 'unknown';
  const checklist = rest.result?.checklist ?? [];
  return {
    plan: { ...plan, ...planOver },
    history,
    result: { validity, summary: 'the parts decide', parts: {} },
    verdict: { conclusion, sentence, reason: reasonInSentence(sentence), partial: false, checklist },
    problems: [],
    stages: [
      { stage: 'environment up', ms: 412 },
      { stage: 'system up', ms: 1730 },
      { stage: 'main phase', ms: 20_015 },
      { stage: 'heal and settle', ms: 2104 },
      { stage: 'check', ms: 312 },
    ],
    measures: { eventLoopLagMs: { p50: 0.4, p99: 3.1, max: 21 }, achievedRate: 296.4, lateReplies: 2 },
    startedAt: '2026-03-14T09:26:53.589Z',
    versions: { faultline: '0.1.0', node: 'v20.20.0', git: '4177861 (clean)', kernel: 'Linux 6.1' },
    ...rest,
  };
}

export function validRun(options: Options = {}): TestRun {
  const keys = Array.from({ length: options.keys ?? 5 }, (_, key) => [
    `k${key}`,
    { validity: 'valid', summary: 'an order of its operations was found and verified' },
  ]);
  return runOf(History.of(syntheticOps(options)), {
    plan: { concurrency: (options.threads ?? 10) + 3 },
    sentence: 'Valid: linearizable on all 5 keys; 596 operations (91 % ok) under 3 faults that took effect, seed 7.',
    result: {
      validity: 'valid',
      summary: 'linearizable on all keys',
      parts: {
        linearizable: { validity: 'valid', summary: 'linearizable: 5 keys', parts: Object.fromEntries(keys) },
        coverage: { validity: 'valid', summary: 'every function succeeded before, during and after faults' },
      },
    },
  });
}

export function staleRun(options: Options = {}): TestRun {
  const history = History.of(syntheticOps({ ...options, stale: true }));
  const counterexample = staleCounterexample(history);
  const found = { validity: 'invalid', summary: counterexample.sentence, counterexamples: [counterexample] } as const;
  return runOf(history, {
    conclusion: 'violation',
    sentence:
      'Not linearizable: stale read on key k17 (1 of 6 keys) — a read returned 1 although 2 had been acknowledged before; 603 operations, 3 faults, seed 7.',
    plan: { mutant: 'stale-read', concurrency: (options.threads ?? 10) + 3 },
    result: {
      ...found,
      checklist: [
        { kind: 'check', name: 'linearizable', status: 'violated', detail: '1 of 6 keys is not linearizable' },
      ],
      parts: {
        linearizable: {
          ...found,
          summary: '1 of 6 keys is not linearizable',
          parts: { k0: { validity: 'valid', summary: 'an order was found' }, k17: found },
        },
        coverage: { validity: 'valid', summary: 'every function succeeded before, during and after faults' },
      },
    },
  });
}
