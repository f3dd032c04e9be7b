// Collects the values that a Compose project gets from the shell and from files.

import { readFileSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { parseEnv } from 'node:util';
import {
  passwordsIn,
  secretsOfCredential,
  secretsOfVariable,
} from '../../harness/core/secrets/find-secrets.ts';
import type { ComposeConfig } from './compose-config.ts';
import type { ResolvedProject, Variables } from './compose-record.ts';
import { bindPaths } from './service-mounts.ts';

/** A larger file holds data, not settings. */
const maxFileBytes = 2 ** 20;
/** Compose itself needs these, and they say nothing about the project. */
const machineVariables = ['HOME', 'PATH', 'PWD', 'USER'];

/** The names of the variables that Compose takes from the shell for this project. `source` is the text of its files. */
function usedVariables(source: string, { services = {} }: ComposeConfig): readonly string[] {
  const interpolated = Array.from(
    source.replaceAll('$$', '').matchAll(/\$\{?([A-Za-z_]\w*)/g),
    ([, name = '']) => name,
  );
  const passedThrough = Object.values(services)
    .flatMap(({ environment = {} }) => Object.keys(environment))
    .filter(
      (name) =>
        !source.includes(`${name}=`) &&
        !new RegExp(String.raw`\b${name.replaceAll(/\W/g, '.')}: *\S`).test(source),
    );
  return [...new Set([...interpolated, ...passedThrough, 'COMPOSE_PROFILES'])].filter(
    (name) => !machineVariables.includes(name),
  );
}

/** `config` is what Compose made of `files` with the variables `env`. */
export function resolvedProject(
  files: readonly string[],
  config: ComposeConfig,
  env: Variables,
): ResolvedProject {
  const directory = dirname(files[0] ?? '');
  const used = usedVariables(files.map(readSettings).join('\n'), config);
  const mounted = bindPaths(config).map((path) => [relative(directory, path), readSettings(path)] as const);
  return {
    config,
    directory,
    variables: Object.fromEntries(Object.entries(env).filter(([name]) => used.includes(name))),
    mountedFiles: Object.fromEntries(mounted.filter(([, text]) => text !== '')),
  };
}

/** The values of the shell, `.env` and `secrets`, and the arguments and environments of the services. */
export function knownValues({ config, directory, variables }: ResolvedProject): readonly string[] {
  const ofServices = Object.values(config.services ?? {}).flatMap((service) => [
    ...Object.values(service.environment ?? {}),
    ...Object.values(service.build?.args ?? {}),
    ...(service.entrypoint ?? []),
    ...(service.command ?? []),
    ...(service.healthcheck?.test ?? []),
    ...(service.post_start ?? []).flatMap(({ command }) => command),
  ]);
  const dotEnv = readSettings(join(directory, '.env'));
  return [
    ...ofServices,
    ...Object.values(variables),
    ...Object.values(parseEnv(dotEnv)),
    // Node.js ends an unquoted value at any `#`, and Compose only after a space.
    ...Array.from(dotEnv.matchAll(/=(\S+)/g), ([, value]) => value),
    ...Object.values(config.secrets ?? {}).map(({ file }) => file && readSettings(file)),
  ].filter((value) => typeof value === 'string');
}

/** The project's values whose name, shape or use marks them as secrets. */
export function secretsOfProject({ config, directory, variables }: ResolvedProject): readonly string[] {
  const services = Object.values(config.services ?? {});
  const settings = [
    variables,
    parseEnv(readSettings(join(directory, '.env'))),
    ...services.flatMap(({ environment, build }) => [environment ?? {}, build?.args ?? {}]),
  ];
  const commands = services.flatMap(({ entrypoint, command, healthcheck }) => [
    entrypoint,
    command,
    healthcheck?.test,
  ]);
  return [
    ...settings
      .flatMap(Object.entries)
      .flatMap(([name, value]) => secretsOfVariable(name, String(value ?? ''))),
    ...commands.flatMap((words) => passwordsIn(words?.join(' ') ?? '')),
    ...Object.values(config.secrets ?? {}).flatMap(({ file }) =>
      file ? secretsOfCredential(readSettings(file)) : [],
    ),
  ];
}

/** Empty unless it is a small, readable file. */
function readSettings(path: string): string {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size > 0 && stats.size <= maxFileBytes ? readFileSync(path, 'utf8') : '';
  } catch {
    return '';
  }
}
