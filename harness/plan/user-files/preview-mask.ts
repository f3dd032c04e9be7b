// Hides every value that may be a secret in previews and logged exceptions. Other texts lose only the known secrets.

import { resolve } from 'node:path';
import { maskOf } from '../../../docker/compose/mask-values.ts';
import { maskSecrets } from '../../core/secrets/known-secrets.ts';
import type { System } from '../../core/system.ts';
import type { SavedConfig } from '../config/saved-config.ts';
import { variablesNamedIn } from './named-variables.ts';
import { isSystemFile } from './system-file.ts';

/** Masks the values of a Compose project, and of the shell variables that the adapter or the workload mentions. Texts have one character per byte. */
export function previewMask(
  config: SavedConfig | undefined,
  compose: System['compose'],
): (text: string) => string {
  const modules = [config?.system, config?.workload].filter((file) => isSystemFile(file));
  let maskVariables: ((text: string) => string) | undefined;
  return (text) => {
    maskVariables ??= maskOf(Object.values(variablesNamedIn(modules.map((file) => resolve(file)))), []);
    return maskSecrets(maskVariables(compose?.mask?.(text) ?? text));
  };
}
