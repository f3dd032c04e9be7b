// Targets one of several processes on a node, and leaves the others running.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Json } from '../../../checkers/json.ts';
import type { ProcessAction } from '../../api/system.ts';
import type { Node } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { chooseNodes } from '../choose-nodes.ts';
import { type FaultContext, recordIntent } from '../fault-context.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { joinOutcomes, type NodeOutcome, skipped } from '../outcomes.ts';
import { parseTargets, type TargetSpec } from '../targets.ts';

export interface ProcessTarget {
  readonly targets: TargetSpec;
  readonly program: string;
}

/** The value of a call such as `{ targets: 'primaries', program: 'agent' }`. */
export function parseProcessTarget(value: Json | undefined): ProcessTarget | undefined {
  const { targets, program } = Object(value) as { readonly targets?: Json; readonly program?: Json };
  const spec = parseTargets(targets);
  return spec === undefined || typeof program !== 'string' ? undefined : { targets: spec, program };
}

export interface ProcessActions {
  readonly inject: ProcessAction;
  readonly heal: ProcessAction;
}

interface Hit {
  readonly node: Node;
  readonly program: string;
}

export function namedProcessFault(context: FaultContext, { inject, heal }: ProcessActions) {
  const { environment, nodeStates, system, timer } = context;
  /** The processes that were hit, or may have been. */
  const hit = new Map<string, Hit>();

  async function act({ node, program }: Hit, action: ProcessAction): Promise<NodeOutcome> {
    const state = nodeStates.state(node.name);
    if (state !== 'running') return { status: 'skipped', reason: `it is ${state}` };
    const startedAt = timer.now();
    try {
      const isHit = await system.programs?.act(node, program, action);
      if (action === 'pause' && isHit !== false) nodeStates.pausedProcesses(node.name).add(program);
      else if (action !== 'start') nodeStates.pausedProcesses(node.name).delete(program);
      if (action === heal) hit.delete(`${node.name}/${program}`);
      else if (isHit === false) return { status: 'skipped', reason: `${program} is dead` };
      return { status: 'applied', program, ms: elapsedMs(timer, startedAt) };
    } catch (error) {
      return { status: 'failed', reason: errorMessage(error) };
    }
  }

  async function actOn(chosen: readonly Hit[], action: ProcessAction): Promise<FaultOutcome> {
    const seen = await Promise.all(
      chosen.map(async (target) => [target.node.name, await act(target, action)] as const),
    );
    const targets = seen.map(([name]) => name);
    if (targets.length === 0) return skipped('no node was chosen');
    return { ...joinOutcomes(seen), evidence: { targets, nodes: Object.fromEntries(seen) } };
  }

  return {
    async inject({ targets: spec, program }: ProcessTarget, random: Random, signal: AbortSignal) {
      const { nodes: targets, ...choice } = await chooseNodes(context, spec, random, signal);
      const refused = await recordIntent(context, { f: inject, targets });
      if (refused !== undefined) return refused;
      const nodes = environment.nodes.filter(({ name }) => targets.includes(name));
      for (const node of nodes)
        if (nodeStates.state(node.name) === 'running') hit.set(`${node.name}/${program}`, { node, program });
      const outcome = await actOn(
        nodes.map((node) => ({ node, program })),
        inject,
      );
      return { ...outcome, evidence: { program, ...choice, ...outcome.evidence } };
    },
    /** Resolves to undefined if there is nothing to heal. */
    heal: async () => (hit.size === 0 ? undefined : actOn([...hit.values()], heal)),
  };
}

/** Combines the heal outcomes of a fault that hit both whole nodes and individual processes. */
export function joinHeals(perNode: FaultOutcome, perProcess: FaultOutcome | undefined): FaultOutcome {
  if (perProcess === undefined) return perNode;
  const { nothingLeft: _left, ...evidence } = perNode.evidence;
  const nodes = { ...perNode.evidence.nodes, ...perProcess.evidence.nodes };
  const [worst] = [perNode, perProcess].filter(({ status }) => status === 'failed');
  const { evidence: _, ...outcome } = worst ?? (perNode.status === 'applied' ? perNode : perProcess);
  return { ...outcome, evidence: { ...evidence, nodes } };
}
