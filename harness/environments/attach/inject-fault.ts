// Injects one fault manually, holds it and heals it, verifying each step with probes.

import type { Json } from '../../../checkers/json.ts';
import type { Environment, NodeName } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import type { System } from '../../core/system.ts';
import { systemDefaults } from '../../core/system-defaults.ts';
import { realTime } from '../../core/time/run-time.ts';
import { basicContext } from '../../nemesis/fault-context.ts';
import type { FaultOutcome } from '../../nemesis/nemesis.ts';
import { makeFault, needsOfRunning, whyExcluded } from '../../nemesis/registry.ts';
import { attachedSystem } from './attached-system.ts';

export interface Injection {
  readonly environment: Environment;
  readonly fault: string;
  readonly targets: readonly NodeName[];
  /** Resolves when the fault has lasted long enough. */
  readonly hold: () => Promise<void>;
  readonly onOutcome: (what: 'injected' | 'healed', outcome: FaultOutcome) => void;
}

/** Its programs are started by the environment, and have no clients. */
const anySystem: System = {
  ...systemDefaults,
  name: 'any',
  ports: [],
  description: {},
  setUp: async () => {},
  start: async () => {},
  awaitReady: async () => {},
  openClient: () => Promise.reject(new Error('a manually injected fault has no clients')),
  stop: async () => {},
};

/**
 * Returns whether both the fault and its heal were verified. Throws EnvironmentError if the fault is not supported there.
 */
export async function injectFault({
  environment,
  fault: name,
  targets,
  hold,
  onOutcome,
}: Injection): Promise<boolean> {
  for (const reason of [whyExcluded(name), ...needsOfRunning(name).map((need) => environment.lacks(need))]) {
    if (reason !== undefined) throw new EnvironmentError(`${name} is not possible here: ${reason}`);
  }
  const nodes = environment.nodes.map((node) => node.name);
  const { nemesis, band } = makeFault(name, basicContext(environment, attachedSystem(anySystem), realTime));
  const others = nodes.filter((node) => !targets.includes(node));
  const values: Readonly<Record<string, Json>> = {
    partition: [targets, others],
    // Without an amount, a random one may be too small to matter.
    clock: { targets, byMs: -30_000 },
  };
  const call = { f: band.from[0] ?? name, value: values[name] ?? targets };
  const injected = await nemesis.invoke(call, new AbortController().signal);
  onOutcome('injected', injected);
  if (injected.status === 'applied') await hold();
  const healed = await nemesis.restore();
  onOutcome('healed', healed);
  // A skipped heal is fine: a node that recovered automatically leaves nothing to heal.
  return injected.status === 'applied' && healed.status !== 'failed';
}
