// The adapter of the project in the working directory, for commands that name no system.

import { mainNodes } from '../../campaigns/fuzz/cluster-sizes.ts';
import { fuzzOptionsOf } from '../../campaigns/gate/fuzz-config.ts';
import type { GateConfig } from '../../campaigns/gate/gate-config.ts';
import { untestedProjectWarning } from '../../campaigns/gate/untested-project.ts';
import { defined } from '../../core/defined.ts';
import { adapterHere, isUnrelatedModule } from '../../plan/user-files/system-file.ts';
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

/** The file with the name that `init` gives an adapter, unless it is application code. */
export async function unconfiguredAdapter(): Promise<string | undefined> {
  const adapter = adapterHere();
  return adapter === undefined || (await isUnrelatedModule(adapter)) ? undefined : adapter;
}

/** `register` names both a workload and the default system, so it is easy to test the built-in register by accident. */
export async function warnOfUntestedAdapter({
  system,
  bin,
  mutant,
}: Partial<Record<'system' | 'bin' | 'mutant', string | undefined>>): Promise<void> {
  if ((system ?? bin ?? mutant ?? simulationDirectory()) !== undefined) return;
  const warning = await untestedProjectWarning();
  if (warning !== undefined) process.stderr.write(`${warning}\n`);
}
