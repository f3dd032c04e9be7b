// Reads the Docker client's configuration, ~/.docker/config.json: the current context, registry logins and proxies.

import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';

const text = v.optional(v.string());
const texts = v.optional(v.record(v.string(), v.string()));

const loginSchema = v.object({
  auth: text,
  username: text,
  password: text,
  identitytoken: text,
  registrytoken: text,
});

const proxiesSchema = v.object({
  httpProxy: text,
  httpsProxy: text,
  ftpProxy: text,
  allProxy: text,
  noProxy: text,
});

const configSchema = v.object({
  currentContext: text,
  auths: v.optional(v.record(v.string(), loginSchema)),
  credHelpers: texts,
  credsStore: text,
  /** By the address of the engine, or `default`. */
  proxies: v.optional(v.record(v.string(), proxiesSchema)),
});

export type StoredLogin = v.InferOutput<typeof loginSchema>;
export type StoredProxies = v.InferOutput<typeof proxiesSchema>;

export interface DockerConfig extends v.InferOutput<typeof configSchema> {
  readonly directory: string;
  readonly file: string;
  /** Why the file could not be used, in one line. Like the docker client, we continue without it. */
  readonly problem?: string;
}

export type Variables = Readonly<Record<string, string | undefined>>;

/** Empty if the file does not exist. */
export function readDockerConfig(variables: Variables = process.env): DockerConfig {
  const directory = variables['DOCKER_CONFIG'] || join(homedir(), '.docker');
  const file = join(directory, 'config.json');
  const place = { directory, file };
  try {
    return { ...v.parse(configSchema, JSON.parse(readFileSync(file, 'utf8'))), ...place };
  } catch (error) {
    if ((error as { code?: unknown }).code === 'ENOENT') return place;
    const reason =
      error instanceof v.ValiError ? `${v.getDotPath(error.issues[0])}: ${error.message}` : String(error);
    return { ...place, problem: `${file} was not used: ${reason.replaceAll(/\s+/g, ' ')}` };
  }
}
