// compose.json in a run directory. CI uploads it, so it names the parts of a project and reveals none of their values. It has no
// readable digest either, with which a guessed password could be confirmed.

import { createHash } from 'node:crypto';
import { defined } from '../../harness/core/defined.ts';
import { isCredentialName } from '../../harness/core/secrets/find-secrets.ts';
import { masked } from '../../harness/core/secrets/known-secrets.ts';
import { decryptFromHere, encryptForHere } from '../../harness/core/started-here.ts';
import type { ComposeConfig } from './compose-config.ts';

export type Variables = Readonly<Record<string, string>>;

export interface ComposeRecord {
  /** Format 1 has the values that did not look like secrets, and none of the optional members. */
  readonly format: 1 | 2;
  /** The shell's variables that the project uses, with masked values. */
  readonly variables: Variables;
  /** The keys of each service. All values but the image's name are masked. */
  readonly config: object;
  /** Of the services' images, commands and environments. */
  readonly checksum?: string;
  /** A `PrivateRecord`, whose key stays on the machine that made the run. */
  readonly encrypted?: string;
}

interface PrivateRecord {
  readonly variables: Variables;
  /** By part, such as `app.command`, `app.environment.MODE` or `conf/redis.conf`. */
  readonly digests: Variables;
}

export interface ResolvedProject {
  readonly config: ComposeConfig;
  /** The project's directory. Moving it changes nothing. */
  readonly directory: string;
  /** The shell's variables that the project uses. */
  readonly variables: Variables;
  /** The contents of the files that are mounted one by one, by relative path. */
  readonly mountedFiles: Variables;
}

export function composeRecord({
  config,
  directory,
  variables,
  mountedFiles,
}: ResolvedProject): ComposeRecord {
  const services = Object.entries(config.services ?? {});
  const digest = (value: unknown): string => sha256(JSON.stringify(value).replaceAll(directory, '.'));
  const parts = services.flatMap(([name, { environment = {}, ...keys }]) => [
    ...Object.entries(keys).map(([key, value]) => [`${name}.${key}`, value] as const),
    ...Object.entries(environment).map(([key, value]) => [`${name}.environment.${key}`, value] as const),
  ]);
  const digests = mapValues({ ...mountedFiles, ...Object.fromEntries(parts) }, (value) =>
    digest(value).slice(0, 12),
  );
  // Versions of Compose print other keys differently.
  const processes = services.map(([name, { image, entrypoint, command, environment }]) => [
    name,
    image,
    entrypoint,
    command,
    environment,
  ]);
  const outline = mapValues(config.services ?? {}, (service) => ({
    ...mapValues(
      defined({
        ...service,
        command: service.command ?? undefined,
        entrypoint: service.entrypoint ?? undefined,
      }),
      () => masked,
    ),
    image: service.image,
  }));
  return {
    format: 2,
    variables: mapValues(variables, () => masked),
    config: { services: outline },
    checksum: checksumOf(digest(processes)),
    ...defined({ encrypted: encryptForHere({ variables, digests } satisfies PrivateRecord) }),
  };
}

/** Undefined if another user or machine made the run. */
export function privateRecordOf({ encrypted = '' }: ComposeRecord): PrivateRecord | undefined {
  return decryptFromHere(encrypted) as PrivateRecord | undefined;
}

/** The parts of the project that differ. Only the machine that made the records can name them exactly. */
export function changedParts(before: ComposeRecord, after: ComposeRecord): readonly string[] {
  const [old, now] = [before, after].map((record) => privateRecordOf(record)?.digests);
  if (old && now) return Object.keys({ ...old, ...now }).filter((part) => old[part] !== now[part]);
  const hasChanged = before.checksum !== undefined && before.checksum !== after.checksum;
  return hasChanged ? ["a service's image, command or environment"] : [];
}

/** CI often gives each job its own credentials, so shards may differ in those. */
export function shardVariables(variables: Variables): Variables {
  const isCredential = ([name, value]: readonly [string, string]): boolean =>
    isCredentialName(name) || /:\/\/[^/@\s]*:[^/@\s]+@/.test(value);
  return mapValues(
    Object.fromEntries(Object.entries(variables).filter((each) => !isCredential(each))),
    checksumOf,
  );
}

/** Too short to identify a value. */
function checksumOf(text: string): string {
  return sha256(text).slice(0, 3);
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

function mapValues<From, To>(
  members: Readonly<Record<string, From>>,
  map: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(members).map(([key, value]) => [key, map(value)]));
}
