// Prints the `faultline test` command of a config, and parses the commands that findings store.

import { UsageError } from '../../core/errors.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import { type SavedConfig, toSavedConfig } from '../config/saved-config.ts';
import { isOfRunningNodes } from '../running-cluster.ts';
import { configFromFlags, flagsFromConfig } from '../settings/config-flags.ts';
import { looksLikeMistypedCount } from '../settings/value-types.ts';
import { flagsToArgv } from './flag-values.ts';
import { parseArgs } from './parse-args.ts';
import { testSyntax } from './test-options.ts';

/** The arguments after `faultline`. Equal configs have equal arguments, with the seed last. */
export function toArgv(config: SavedConfig): readonly string[] {
  const { seed, ...others } = flagsFromConfig(config);
  const names =
    typeof config.nodes === 'object' && !isOfRunningNodes(config.environment) && config.nodes.join();
  const onlyNode = names !== false && looksLikeMistypedCount(names) && { nodes: `${names},` };
  return [
    testSyntax.name,
    config.workload,
    ...flagsToArgv({ ...others, ...onlyNode, ...(seed !== undefined && { seed }) }),
  ];
}

/** For further runs of a test whose faults the user has already agreed to. */
export function toConfirmedArgv(config: SavedConfig): readonly string[] {
  return [...toArgv(config), ...(isOfRunningNodes(config.environment) ? ['--yes'] : [])];
}

export function toCommand(config: SavedConfig): string {
  return shellWords(['faultline', ...toArgv(config)]);
}

/** The arguments after `faultline`, split as a shell does: at spaces, with single quotes and backslashes. */
export function splitCommand(command: string): readonly string[] {
  const [, ...argv] = [...command.matchAll(/(?:'[^']*'|\\.|[^\s'\\])+/g)].map(([word]) =>
    word.replaceAll(/'([^']*)'|\\(.)/g, (_, quoted?: string, escaped?: string) => quoted ?? escaped ?? ''),
  );
  return argv;
}

/** The inverse of `toArgv`. Flags that control the command, such as `--yes`, are dropped. Throws UsageError. */
export function configFromArgv([name, ...argv]: readonly string[]): SavedConfig {
  if (name !== testSyntax.name) throw new UsageError(`expected "faultline test", found "faultline ${name}"`);
  // Flags yield names, never objects.
  return toSavedConfig(configFromFlags(parseArgs(testSyntax, argv))) as SavedConfig;
}
