// The adapter of the project in the working directory, for commands that name no system.

import { mainNodes } from '../../campaigns/fuzz/cluster-sizes.ts';
import { fuzzOptionsOf } from '../../campaigns/gate/fuzz-config.ts';
import type { GateConfig } from '../../campaigns/gate/gate-config.ts';
import type { Matrix } from '../../campaigns/gate/matrix.ts';
import { namesSystem, projectStore } from '../../campaigns/gate/project-store.ts';
import { defined } from '../../core/defined.ts';
import { simulationDirectory } from '../../simulator/commands.ts';

/** The flags that test the system of a config file's `fuzz` entry. Throws UsageError. */
export function fuzzedSystemFlags(
  config: GateConfig,
  path: string,
): { readonly system?: string; readonly image?: string; readonly nodes?: string; readonly nemesis?: string } {
  const { system, image, ...options } = fuzzOptionsOf(config, path);
  const nodes = mainNodes(options);
  // The default faults include partitions, which need two nodes.
  return defined({
    system,
    image,
    nodes: nodes?.toString(),
    nemesis: nodes === 1 ? 'kill,pause' : undefined,
  });
}

/** Adds the project's store to flags that name no system. Throws UsageError. */
export async function withProjectStore<Flags extends object>(
  flags: Flags,
  configPath?: string,
): Promise<Flags & { readonly system?: string | undefined }> {
  if (namesSystem(flags) || simulationDirectory() !== undefined) return flags;
  return { ...flags, ...defined({ system: await projectStore({ configPath }) }) };
}

/** Adds the project's store to a test that names no system. Throws UsageError. */
export async function withProjectAxis(matrix: Matrix, configPath: string | undefined): Promise<Matrix> {
  if (matrix.axes.system !== undefined) return matrix;
  const { system } = await withProjectStore(matrix.flags, configPath);
  return system === undefined ? matrix : { ...matrix, axes: { ...matrix.axes, system: [system] } };
}
