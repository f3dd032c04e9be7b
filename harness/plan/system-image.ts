// How a store's own container image affects the plan.

import { systemNamed } from '../../cluster/systems/registry.ts';
import { UsageError } from '../core/errors.ts';
import { usesLocalhostPorts } from '../core/localhost-routes.ts';
import type { System } from '../core/system.ts';
import type { SavedConfig } from './config/saved-config.ts';
import type { TestConfig } from './config/test-config.ts';
import { isSystemFile, systemFromFile } from './user-files/system-file.ts';

/** The system's own images, oldest first; empty if it has none. */
export function imagesOf({ software }: Pick<System, 'software'>): readonly string[] {
  return software?.images ?? [];
}

/** The system that a saved config names; undefined for the default one. Throws UsageError. */
export async function systemOfConfig({
  system,
  image,
}: Pick<SavedConfig, 'system' | 'image'>): Promise<System | undefined> {
  if (isSystemFile(system)) return systemFromFile(system, 'sim', {}, image);
  return image === undefined ? undefined : systemNamed(system ?? '')?.make({ image });
}

/** Whether the nodes would run the store's own image. False if the adapter is invalid, which planning reports. */
export async function hasImage(config: Pick<SavedConfig, 'system' | 'image'>): Promise<boolean> {
  const system = await systemOfConfig(config).catch(() => undefined);
  return config.image !== undefined || imagesOf(system ?? {}).length > 0;
}

/** False if the adapter is invalid, which planning reports. */
export async function hasLocalhostPorts(config: Pick<SavedConfig, 'system'>): Promise<boolean> {
  const system = await systemOfConfig(config).catch(() => undefined);
  return system !== undefined && usesLocalhostPorts(system);
}

/** An image runs in Docker by default, and a store with fixed ports of localhost in the simulator. */
export function withImageEnvironment(config: TestConfig, system: TestConfig['system']): TestConfig {
  const hasImage = config.image !== undefined || (typeof system === 'object' && imagesOf(system).length > 0);
  if (config.environment !== undefined) return config;
  if (hasImage) return { ...config, environment: 'docker' };
  return typeof system === 'object' && usesLocalhostPorts(system)
    ? { ...config, environment: 'sim' }
    : config;
}

/** Throws UsageError if `--image` was given for a system that cannot run one. */
export function refuseUnusableImage({ image }: TestConfig, system: System): void {
  if (image !== undefined && imagesOf(system).length === 0)
    throw new UsageError(
      `--image needs an adapter, such as --system etcd or --system ./my-store.mjs; to write one, run: faultline init --image ${image}`,
    );
}
