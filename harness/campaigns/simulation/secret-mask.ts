// Hides the values that may be secrets in the messages and disk writes that a simulated run saves.

import { resolve } from 'node:path';
import { maskOf } from '../../../docker/compose/mask-values.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { systemOfConfig } from '../../plan/system-image.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { variablesNamedIn } from './named-variables.ts';

/** Masks the values of a Compose project, and of the shell variables that the adapter or the workload mentions. */
export async function secretMaskOf(config: SavedConfig): Promise<(text: string) => string> {
  const { compose } = (await systemOfConfig(config)) ?? {};
  const modules = [config.system, config.workload].filter((file) => isSystemFile(file));
  const maskVariables = maskOf(Object.values(variablesNamedIn(modules.map((file) => resolve(file)))), []);
  return (text) => maskVariables(compose?.mask?.(text) ?? text);
}
