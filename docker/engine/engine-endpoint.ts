// Finds the Docker engine that the docker client would use, from the first of: DOCKER_HOST, DOCKER_CONTEXT, the current context of
// the client's configuration, the default socket.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { type DockerConfig, readDockerConfig, type Variables } from './docker-config.ts';
import { type EngineHost, engineHostText, parseEngineHost, tlsPort } from './engine-host.ts';

export interface EngineEndpoint {
  readonly host: EngineHost;
  /** Absent: not encrypted. */
  readonly tls?: TlsSettings;
  /** The setting that chose it, e.g. `DOCKER_CONTEXT=prod`. */
  readonly chosenBy: string;
  /** Variables that select the same engine later, also if the current context has changed. */
  readonly selection: { readonly DOCKER_HOST: string; readonly DOCKER_CONTEXT: string };
}

interface TlsSettings {
  readonly ca?: Buffer;
  readonly cert?: Buffer;
  readonly key?: Buffer;
  /** If false, any certificate of the engine is accepted. */
  readonly verify: boolean;
}

const defaultContext = 'default';

/** Throws EnvironmentError, in one line, if the settings do not identify an engine. */
export function engineEndpoint(
  variables: Variables = process.env,
  config: DockerConfig = readDockerConfig(variables),
): EngineEndpoint {
  const fromHost = variables['DOCKER_HOST'] ?? '';
  if (fromHost !== '') return byVariables(variables, config, fromHost);
  const fromVariable = variables['DOCKER_CONTEXT'] ?? '';
  const name = fromVariable === '' ? (config.currentContext ?? '') : fromVariable;
  if (name === '' || name === defaultContext) return byVariables(variables, config, '');
  const chosenBy =
    fromVariable === '' ? `the current context "${name}" of ${config.file}` : `DOCKER_CONTEXT=${name}`;
  return byContext(name, chosenBy, config);
}

function byVariables(variables: Variables, config: DockerConfig, given: string): EngineEndpoint {
  const verify = (variables['DOCKER_TLS_VERIFY'] ?? '') !== '';
  const certificates = variables['DOCKER_CERT_PATH'] ?? '';
  const wantsTls = verify || (variables['DOCKER_TLS'] ?? '') !== '';
  const address = given === '' ? (wantsTls ? `tcp://localhost:${tlsPort}` : defaultSocket()) : given;
  const host = parseEngineHost(address, 'DOCKER_HOST');
  const common = {
    host,
    chosenBy: given === '' ? (wantsTls ? 'DOCKER_TLS_VERIFY' : 'default') : 'DOCKER_HOST',
    selection: { DOCKER_HOST: given, DOCKER_CONTEXT: defaultContext },
  };
  if (host.kind !== 'tcp') return common;
  // Port 2376 always expects TLS, although the docker client uses it only with DOCKER_TLS_VERIFY.
  const impliesTls = host.tls || (host.port === tlsPort && certificates !== '');
  if (!wantsTls && !impliesTls) return common;
  const checks = verify || impliesTls;
  const tls = readTls(certificates === '' ? config.directory : certificates, checks);
  if (verify && tls.ca === undefined) {
    throw new EnvironmentError(
      `DOCKER_TLS_VERIFY is set, but there is no ca.pem in ${certificates === '' ? config.directory : certificates}; set DOCKER_CERT_PATH to the directory with ca.pem, cert.pem and key.pem`,
    );
  }
  return { ...common, tls };
}

/** The Docker client's socket, or Docker Desktop's if it may not write to /var/run. */
function defaultSocket(): string {
  const own = join(homedir(), '.docker/run/docker.sock');
  return !existsSync('/var/run/docker.sock') && existsSync(own) ? `unix://${own}` : 'unix://';
}

const metaSchema = v.object({
  Endpoints: v.object({
    docker: v.object({ Host: v.optional(v.string()), SkipTLSVerify: v.optional(v.boolean()) }),
  }),
});

/** The directory of a context is named by the digest of the context's name. */
function byContext(name: string, chosenBy: string, { directory }: DockerConfig): EngineEndpoint {
  const id = createHash('sha256').update(name).digest('hex');
  const file = join(directory, 'contexts/meta', id, 'meta.json');
  const { Host: address = '', SkipTLSVerify: skips = false } = readMeta(file, name, chosenBy);
  const host = parseEngineHost(address === '' ? defaultSocket() : address, `the Docker context "${name}"`);
  const tls = readTls(join(directory, 'contexts/tls', id, 'docker'), !skips);
  const isEncrypted =
    host.kind === 'tcp' && (skips || host.tls || tls.ca !== undefined || tls.cert !== undefined);
  return {
    host,
    ...(isEncrypted ? { tls } : {}),
    chosenBy,
    selection: { DOCKER_HOST: '', DOCKER_CONTEXT: name },
  };
}

function readMeta(file: string, name: string, chosenBy: string) {
  try {
    return v.parse(metaSchema, JSON.parse(readFileSync(file, 'utf8'))).Endpoints.docker;
  } catch (error) {
    const advice =
      'list the contexts with "docker context ls", or switch back to the local engine with "docker context use default"';
    const reason =
      (error as { code?: unknown }).code === 'ENOENT'
        ? 'does not exist'
        : `cannot be read from ${file} (${String(error).replaceAll(/\s+/g, ' ')})`;
    throw new EnvironmentError(
      `the Docker context "${name}", selected by ${chosenBy}, ${reason}; ${advice}`,
      {
        cause: error,
      },
    );
  }
}

function readTls(directory: string, verify: boolean): TlsSettings {
  const files = (['ca', 'cert', 'key'] as const).map((name) => {
    const file = join(directory, `${name}.pem`);
    return existsSync(file) ? { [name]: readFileSync(file) } : {};
  });
  return Object.assign({ verify }, ...files) as TlsSettings;
}

export function endpointText({ host }: EngineEndpoint): string {
  return engineHostText(host);
}
