// Finds a simulator for a command: this machine's, or one in a container.

import { systemNamed } from '../../../cluster/systems/registry.ts';
import { defined } from '../../core/defined.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { handover } from '../../core/handover.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { isOfRunningNodes } from '../../plan/running-cluster.ts';
import { hasImage } from '../../plan/system-image.ts';
import { simulationDirectory } from '../../simulator/commands.ts';
import { whyNoSimulator } from '../../simulator/launch.ts';
import { RanElsewhere } from './ran-elsewhere.ts';

export type SimulatedStore = Pick<SavedConfig, 'system' | 'image' | 'nodes' | 'settings' | 'startTimeoutMs'>;

export interface Simulations {
  readonly stores: readonly SimulatedStore[];
  /** The environments of the command's other tests. */
  readonly environments?: readonly string[];
}

/** The built-in register has a simulator of its own, which runs anywhere. */
export function needsSimulator({
  system,
  bin,
  environment,
}: Pick<SavedConfig, 'system' | 'bin' | 'environment'>): boolean {
  const isBuiltIn = bin === undefined && systemNamed(system ?? 'register')?.isBuiltIn === true;
  return !isBuiltIn && traitsOf(environment ?? 'local').isDeterministic;
}

/**
 * Resolves to undefined if this machine can simulate the stores, and to the reason if nothing can. If a container can, the whole
 * command runs there, and this throws RanElsewhere. Call it before the command has any effect.
 */
export async function simulateSomewhere({
  stores: all,
  environments = [],
}: Simulations): Promise<string | undefined> {
  const stores = [
    ...new Map(
      all.map(({ system, image, nodes, settings, startTimeoutMs }) => [
        `${system} ${image}`,
        defined({ system, image, nodes, settings, startTimeoutMs }),
      ]),
    ).values(),
  ];
  if (stores.length === 0 || simulationDirectory() !== undefined) return undefined;
  const runsImage = (await Promise.all(stores.map(hasImage))).includes(true);
  const whyNotHere = await whyNoSimulator({ runsImage });
  if (whyNotHere === undefined || handover() !== undefined) return whyNotHere;
  if (environments.some(isOfRunningNodes))
    return `${whyNotHere}. Faultline cannot use Docker instead, because a container could not reach your running cluster`;
  let exitCode: number;
  try {
    const { runInContainer } = await import('./contained-command.ts');
    exitCode = await runInContainer({ stores, environments }, whyNotHere);
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    return `${whyNotHere}. Faultline tried Docker instead, which also failed: ${error.message}`;
  }
  throw new RanElsewhere(exitCode);
}

/** For a command with one test. Throws EnvironmentError if that needs a simulator and there is none, and RanElsewhere. */
export async function requireSimulatorFor(config: Partial<SavedConfig>): Promise<void> {
  const problem = await simulateSomewhere({ stores: needsSimulator(config) ? [config] : [] });
  if (problem !== undefined) throw new EnvironmentError(problem);
}
