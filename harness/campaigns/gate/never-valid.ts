// Why a gate can never be valid: what its verdict would lack if every run in every shard went as well as it can.

import { traitsOf } from '../../core/environment-traits.ts';
import type { CampaignPlan } from '../fuzz/trial-line.ts';
import { concludeGate } from './conclude-gate.ts';
import type { Gate, TestCase, TestResult } from './gate.ts';

type Search = Pick<CampaignPlan, 'system' | 'environment' | 'space'>;

/** `search` is all that its campaign may draw. A budget may skip any test. Each reason comes with its remedy. */
export function whyGateNeverValid(
  gate: Gate,
  search: Search | undefined,
  hasBudget: boolean,
): readonly string[] {
  const { shard: _, ...whole } = gate;
  const cells = [...gate.cells, ...(search ? standIns(search) : [])];
  const results = Object.fromEntries(cells.map((test) => [test.name, bestResult(test, gate)]));
  const { missing } = concludeGate({ ...whole, cells, results }, gate.startedAt);
  const ofTests = (hasBudget ? [] : gate.cells).flatMap(({ test, workload, neverValid = [] }) =>
    neverValid.map((reason) => `test ${test ?? workload}: ${reason}`),
  );
  return [
    ...missing.map((what) => `its plan lacks ${what}; add a test for it, or remove the requirement`),
    ...new Set(ofTests),
  ];
}

/** One test for each of the campaign's workloads, with all of its faults. */
function standIns({
  system,
  environment,
  space: { workloads = [], faults = [] },
}: Search): readonly TestCase[] {
  return workloads.map((workload) => ({
    name: `fuzzing ${workload}`,
    workload,
    system,
    environment,
    faults,
    seed: 0,
    timeLimitMs: 0,
    words: [],
  }));
}

function bestResult({ environment }: TestCase, { policy }: Gate): TestResult {
  const { runsLocally, hasVirtualTime } = traitsOf(environment);
  const mayRunImage = !runsLocally || hasVirtualTime;
  const image = mayRunImage && policy.image !== undefined && { image: `sha256:${policy.image}` };
  return { attempts: [{ conclusion: 'valid', sentence: '', reason: '', ms: 0, violations: [], ...image }] };
}
