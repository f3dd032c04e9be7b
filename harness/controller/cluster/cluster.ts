// Brings a run's environment up and down: its containers, processes or simulated machines, with no system on them yet.

import { defined } from '../../core/defined.ts';
import { EnvironmentError, ImpossibleFaultError } from '../../core/errors.ts';
import { localhostOptions } from '../../core/localhost-routes.ts';
import { clientNodes } from '../../core/roles.ts';
import { maskTexts } from '../../core/secrets/known-secrets.ts';
import { realTime } from '../../core/time/run-time.ts';
import { faultNeeds, needsOfRunning } from '../../nemesis/registry.ts';
import type { RunState } from '../state/run-state.ts';
import type { RunningTest } from '../state/running-test.ts';
import type { TestPlan } from '../state/test-plan.ts';
import { ExitWatch } from './exit-watch.ts';

export interface Cluster extends RunningTest {
  readonly exits: ExitWatch;
}

export async function startEnvironment(plan: TestPlan, state: RunState): Promise<Cluster> {
  const { usualPorts, fixedPorts, software, folder } = plan.system;
  const exits = new ExitWatch(plan, state);
  const environment = await plan.environment.up({
    nodes: plan.summary.nodes,
    ports: plan.system.ports,
    ...defined({ usualPorts, fixedPorts, software, folder, namedVariables: plan.namedVariables }),
    ...localhostOptions(plan.system, plan.summary.nodes),
    egress: plan.system.egress === true,
    clientNodes: clientNodes(plan.summary),
    needs: [...plan.faults.flatMap(faultNeeds), ...(plan.cutClients ? (['cut-clients'] as const) : [])],
    note: (text) => state.observer.note?.(text),
    ...(state.observer.onStep !== undefined && { onStep: (text: string) => state.observer.onStep?.(text) }),
    directory: state.directory.path ?? '',
    signal: state.signal,
    onUnexpectedExit: (exit) => exits.onExit(maskTexts(exit)),
    onLost: (reason) => state.abort(new EnvironmentError(`lost contact with the cluster: ${reason}`)),
    onMisuse: (error) => state.abort(error),
  });
  exits.nodes = environment.nodes;
  const { time = realTime } = environment;
  state.adopt(environment, time);
  return { plan, environment, time, state, exits };
}

/** Some faults turn out to be impossible only once the environment is up. */
export function refuseImpossibleFaults({ plan, environment }: Cluster): void {
  for (const fault of plan.faults) {
    for (const need of needsOfRunning(fault)) {
      const reason = environment.lacks(need);
      if (reason !== undefined)
        throw new ImpossibleFaultError(fault, `the ${fault} fault is not possible here: ${reason}`);
    }
  }
  const reason = plan.cutClients ? environment.lacks('cut-clients') : undefined;
  if (reason !== undefined) throw new EnvironmentError(`cutting off clients is not possible here: ${reason}`);
}

/** With `egress: true`, only a project's own internal networks block a node. */
export async function noteBlockedNodes({ plan, environment, state }: Cluster): Promise<void> {
  if (plan.system.egress === true || state.end.isCutOff || environment.blockedNodes === undefined) return;
  state.blockedNodes = await environment.blockedNodes();
}

export async function stopEnvironment({ environment, state }: Cluster): Promise<void> {
  try {
    await environment[Symbol.asyncDispose]();
  } catch (error) {
    state.problem('environment down', error);
  }
}
