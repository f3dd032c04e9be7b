// Reads a Compose project through `docker compose config`, which needs no engine.

import { existsSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { EnvironmentError, UsageError } from '../../harness/core/errors.ts';
import { inspectBindSource } from './bind-sources.ts';
import { runCompose } from './compose-command.ts';
import { type ComposeConfig, parseComposeConfig } from './compose-config.ts';
import { type ComposeRecord, composeRecord, shardVariables, type Variables } from './compose-record.ts';
import { composeServices, type Service } from './compose-services.ts';
import { maskOf } from './mask-values.ts';
import { knownValues, resolvedProject, secretsOfProject } from './project-values.ts';
import { findRefusals, type Refusal } from './refusals.ts';
import {
  addedRightsWarnings,
  ignoredKeysWarnings,
  replacedResourcesWarnings,
  unsimulatedKeysWarnings,
} from './service-keys.ts';
import { bindPaths, nestedMountsWarning } from './service-mounts.ts';

export interface Project {
  readonly services: readonly Service[];
  /** Why Faultline must not start the project. It can still test a running one. */
  readonly refusals: readonly Refusal[];
  readonly warnings: readonly string[];
  /** What else to warn about in the simulator. */
  readonly simulatorWarnings: readonly string[];
  readonly secrets: readonly string[];
}

export interface RecordedProject extends Project {
  readonly record: ComposeRecord;
  /** Hides the project's values in a text. */
  readonly mask: (text: string) => string;
  readonly shardVariables: Variables;
}

const installAdvice =
  'install Docker Compose 2 or newer, which needs no engine for this; the package in Debian 12 is too old';

/** `defaults` are used for variables that the shell does not set. Throws UsageError and EnvironmentError. */
export async function readProject(
  files: readonly string[],
  defaults: Variables = {},
): Promise<RecordedProject> {
  const missing = files.find((file) => !existsSync(file));
  if (missing !== undefined) throw new UsageError(`compose: there is no file ${missing}`);
  const env = { ...defaults, ...(process.env as Variables) };
  const { config, unset } = await resolveConfig(files, env);
  const binds = new Map(bindPaths(config).map((path) => [path, inspectBindSource(path)]));
  const services = composeServices(config, binds, dirname(files[0] ?? ''));
  if (services.length === 0) throw new UsageError(`compose: ${files.join(', ')} has no services to start`);
  const resolved = resolvedProject(files, config, env);
  const addresses = services.flatMap(({ staticAddresses }) => staticAddresses);
  return {
    services,
    refusals: findRefusals(config, binds),
    warnings: [
      addedRightsWarnings(config),
      ignoredKeysWarnings(config),
      replacedResourcesWarnings(config),
      nestedMountsWarning(config, binds) ?? [],
      unset.length === 0
        ? []
        : `the Compose file uses variables that are not set, and are therefore empty: ${unset.join(', ')}; set them in your shell, or in a .env file beside the first Compose file`,
      addresses.length === 0
        ? []
        : `the run assigns its own addresses: static ones (${addresses.join(', ')}) are replaced in commands and variables, but not in files`,
    ].flat(),
    simulatorWarnings: unsimulatedKeysWarnings(config),
    secrets: [...new Set(secretsOfProject(resolved))],
    record: composeRecord(resolved),
    mask: maskOf(
      knownValues(resolved),
      services.map(({ name }) => name),
    ),
    shardVariables: shardVariables(resolved.variables),
  };
}

async function resolveConfig(
  files: readonly string[],
  env: Variables,
): Promise<{ config: ComposeConfig; unset: readonly string[] }> {
  const names = files.map((file) => basename(file)).join(', ');
  const result = await runCompose(
    [...files.flatMap((file) => ['--file', file]), 'config', '--format', 'json'],
    env,
  );
  if (result === undefined)
    throw new EnvironmentError(
      `cannot read ${names}: neither "docker compose" nor "docker-compose" is installed; ${installAdvice}`,
    );
  const { command, version, stdout, stderr, failed } = result;
  if (/^v?1\./.test(version))
    throw new EnvironmentError(`cannot read ${names}: ${command} ${version} is too old; ${installAdvice}`);
  if (failed) {
    const errors = stderr.split('\n').filter((line) => !line.includes('level=warning'));
    throw new UsageError(
      `compose: ${command} rejects ${names}: ${errors.join(' ').replaceAll(/\s+/g, ' ').trim()}`,
    );
  }
  const unset = Array.from(
    stderr.matchAll(/The \\?"(\w+)\\?" variable is not set/g),
    ([, name = '']) => name,
  );
  return { config: parseComposeConfig(stdout), unset: [...new Set(unset)] };
}
