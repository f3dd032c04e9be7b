// The adapter of the project in the working directory, for commands that name no system.

import { dirname } from 'node:path';
import { fuzzOptionsOf } from '../../campaigns/gate/fuzz-config.ts';
import type { GateConfig } from '../../campaigns/gate/gate-config.ts';
import { findConfig, loadConfig } from '../../campaigns/gate/load-config.ts';
import { systemFromHere } from '../../campaigns/gate/system-from-here.ts';
import { defined } from '../../core/defined.ts';
import { simulationDirectory } from '../../environments/simulator/commands.ts';
import type { TestArguments } from '../../plan/flags/test-options.ts';
import { adapterHere, isSystemFile, isUnrelatedModule } from '../../plan/user-files/system-file.ts';

/** The flags that test the system of a config file's `fuzz` entry. Throws UsageError. */
export function fuzzedSystemFlags(
  config: GateConfig,
  path: string,
): { readonly system?: string; readonly image?: string; readonly nodes?: string; readonly nemesis?: string } {
  const { system, nodes, image } = fuzzOptionsOf(config, path);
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
export async function warnOfUntestedAdapter({ system, bin, mutant }: TestArguments): Promise<void> {
  if ((system ?? bin ?? mutant ?? simulationDirectory()) !== undefined) return;
  const adapter = adapterHere() ?? (await configuredAdapter());
  if (adapter === undefined) return;
  process.stderr.write(
    `warning: this tests Faultline's built-in register, not ${adapter}; if that file is your adapter, add --system ${adapter}\n`,
  );
}

/** A broken config file does not stop a test that takes nothing from it. */
async function configuredAdapter(): Promise<string | undefined> {
  try {
    const path = findConfig(process.cwd());
    if (path === undefined) return undefined;
    const { tests, fuzz } = await loadConfig(path);
    const systems = [...Object.values(tests), fuzz].flatMap((entry) => entry?.system ?? []);
    const adapter = systems.find(isSystemFile);
    return adapter && systemFromHere(adapter, dirname(path));
  } catch {
    return undefined;
  }
}
