// Attaches to the standard streams of a container whose first process runs until its stdin closes.

import { type Duplex, PassThrough, type Readable, type Writable } from 'node:stream';
import type Dockerode from 'dockerode';
import { type Engine, statusOf } from './engine.ts';

export interface Attached {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves when the container or the engine has ended. */
  readonly closed: Promise<void>;
}

/** The container need not be running yet. */
async function attach(engine: Engine, container: string): Promise<Attached> {
  return engine.attempt(`attach to ${container}`, async (docker) =>
    demultiplex(docker, await openStream(docker, container)),
  );
}

/** Splits the connection to a container or an exec into its standard streams. */
export function demultiplex(docker: Dockerode, stream: Duplex): Attached {
  const stdout = new PassThrough();
  const stderr = new PassThrough();
  docker.modem.demuxStream(stream, stdout, stderr);
  const closed = new Promise<void>((resolve) => {
    const end = () => {
      stdout.end();
      stderr.end();
      resolve();
    };
    // An error is handled like an end; `closed` reports both.
    stream.on('error', end);
    stream.on('end', end);
    stream.on('close', end);
  });
  return { stdin: stream, stdout, stderr, closed };
}

/** Dockerode's own `attach` also sends its options as the request body, which Podman passes on to the container's stdin. */
function openStream({ modem }: Dockerode, container: string): Promise<Duplex> {
  const request = {
    path: `/containers/${container}/attach?`,
    method: 'POST',
    options: { stream: true, stdin: true, stdout: true, stderr: true },
    file: Buffer.alloc(0),
    isStream: true,
    hijack: true,
    openStdin: true,
    statusCodes: { 200: true, 404: 'no such container', 500: 'server error' },
  };
  return new Promise((resolve, reject) => {
    modem.dial(request, (error, stream) => (error ? reject(error) : resolve(stream as Duplex)));
  });
}

/** Generous enough for a busy engine. */
const startTimeoutMs = 60_000;

/** Creates a container whose stdin closes when the {@link startAttached} connection does. Throws EnvironmentError. */
export async function createAttachable(
  engine: Engine,
  { HostConfig, ...options }: Dockerode.ContainerCreateOptions & { readonly name: string },
): Promise<void> {
  const settings = {
    Cmd: [],
    OpenStdin: true,
    StdinOnce: true,
    ...options,
    HostConfig: { LogConfig: { Type: 'none', Config: {} }, ...HostConfig },
  };
  await engine.attempt(
    `create the container ${options.name}`,
    (docker) => docker.createContainer(settings),
    startTimeoutMs,
  );
}

export async function startAttached(engine: Engine, container: string): Promise<Attached> {
  const attached = await attach(engine, container);
  await engine.attempt(
    `start the container ${container}`,
    (docker) => docker.getContainer(container).start(),
    startTimeoutMs,
  );
  return attached;
}

/** Signals a container, and returns its exit code when it has ended. */
export async function endContainer(
  engine: Engine,
  container: string,
  signal = 'SIGKILL',
  timeoutMs?: number,
): Promise<number> {
  return engine.attempt(
    `stop the container ${container}`,
    async (docker) => {
      const found = docker.getContainer(container);
      await found.kill({ signal }).catch((error: unknown) => {
        // 409: it has ended already.
        if (statusOf(error) !== 409) throw error;
      });
      return ((await found.wait()) as { readonly StatusCode: number }).StatusCode;
    },
    timeoutMs,
  );
}
