// Explains wrong results of a store that keeps nothing on disk, and whose nodes the test has killed.

import type { CheckResult } from '../../../../checkers/checker.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import type { NodeName } from '../../../core/environment.ts';
import type { JudgedPlan } from '../../../facts/recorded-facts.ts';
import { faultTraits } from '../../../nemesis/registry.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

export function killingFaults({ faults }: Pick<JudgedPlan, 'faults'>): readonly string[] {
  return faults.map(({ name }) => name).filter((name) => faultTraits(name).effect === 'kills');
}

/** The killed nodes, unless a node of their role has a file, or the violation came before the first kill. */
export function killedWithoutFiles(result: CheckResult, run: JudgedRun): readonly NodeName[] {
  const { plan, timeline, nodesWithoutFiles = [] } = run;
  const kills = killingFaults(plan);
  const killed: readonly NodeName[] = plan.nodes.filter((node) => timeline.firstHit(kills, [node]));
  // A node without files may only pass calls on to a peer that has them.
  const peers = killed.flatMap(
    (node) => plan.roles?.find(({ nodes }) => nodes.includes(node))?.nodes ?? plan.nodes,
  );
  if (killed.length === 0 || !peers.every((node) => nodesWithoutFiles.includes(node))) return [];
  const injections = plan.faults.filter(({ name }) => kills.includes(name)).flatMap(({ from }) => from);
  const killedAt = timeline.calls.find(({ f }) => injections.includes(f))?.index ?? Infinity;
  const [first] = result.counterexamples ?? [];
  return first === undefined || first.culprit < killedAt ? [] : killed;
}

/** Puts that cause before the summary of a violation. */
export function withKillsFirst(result: CheckResult, run: JudgedRun): CheckResult {
  const killed = killedWithoutFiles(result, run);
  if (killed.length === 0) return result;
  const { plan } = run;
  const kills = killingFaults(plan);
  const others = plan.faults.map(({ name }) => name).filter((name) => !kills.includes(name));
  const subject =
    killed.length === 1 ? 'was killed, and has no file in its' : 'were killed, and have no file in their';
  const advice = `to test a store that keeps its data in memory, use --nemesis ${others.join(',') || 'none'}`;
  return { ...result, summary: `${list(killed)} ${subject} data directory (${advice}); ${result.summary}` };
}
