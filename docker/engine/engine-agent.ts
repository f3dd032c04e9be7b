// Connects to a Docker engine by socket, TCP, TLS or ssh, never through a proxy.

import { spawn } from 'node:child_process';
import { Agent } from 'node:http';
import { connect } from 'node:net';
import { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { execa } from 'execa';
import type { EngineEndpoint } from './engine-endpoint.ts';
import type { EngineHost } from './engine-host.ts';

const longestWords = 500;

export class EngineAgent extends Agent {
  readonly #endpoint: EngineEndpoint;

  constructor(endpoint: EngineEndpoint) {
    // Asked to close, the engine does so as soon as it has answered. It may not have read the end of a large body by then, and the
    // request's last write fails with EPIPE.
    super({ keepAlive: true });
    this.#endpoint = endpoint;
  }

  /** Closes each connection after its request, since the engine or a proxy may close an idle one just as it is reused. */
  override keepSocketAlive(): boolean {
    return false;
  }

  override createConnection(): Duplex {
    const { host, tls } = this.#endpoint;
    if (host.kind === 'socket') return connect({ path: host.path });
    if (host.kind === 'ssh') return connectBySsh(host);
    const { host: name, port } = host;
    if (tls === undefined) return connect({ host: name, port, noDelay: true });
    const { verify, ...certificates } = tls;
    return connectTls({ host: name, port, ...certificates, rejectUnauthorized: verify });
  }
}

type SshHost = Extract<EngineHost, { kind: 'ssh' }>;

/** Like the docker client, with the user's ssh, keys and configuration. */
function connectBySsh({ destination, user, port }: SshHost): Duplex {
  const login = user === undefined ? [] : ['-l', user];
  const options = [...login, ...(port === undefined ? [] : ['-p', `${port}`])];
  // Batch mode: without a terminal a question would never be answered.
  const args = ['-T', '-o', 'BatchMode=yes', '-o', 'ConnectTimeout=30', ...options, '--', destination];
  // Detached: after Ctrl-C the run still needs the engine to clean up.
  const child = spawn('ssh', [...args, 'docker', 'system', 'dial-stdio'], { detached: true });
  const stream = new Duplex({
    allowHalfOpen: false,
    read: () => void child.stdout.resume(),
    // A failed write means that ssh has ended. Its exit status gives the reason.
    write: (chunk, encoding, done) => void child.stdin.write(chunk, encoding, () => done()),
    final: (done) => void child.stdin.end(() => done()),
    destroy(error, done) {
      child.kill();
      done(error);
    },
  });
  let said = '';
  child.stdin.on('error', () => undefined);
  child.stdout.on('data', (chunk: Buffer) => {
    if (!stream.push(chunk)) child.stdout.pause();
  });
  child.stderr.on('data', (chunk: Buffer) => {
    said = (said + chunk.toString('utf8')).slice(-longestWords);
  });
  child.on('error', (error) => stream.destroy(error));
  child.on('close', (status) => {
    if (status === 0) stream.push(null);
    else stream.destroy(new Error(`ssh ${destination}: ${said.trim() || `it exited with status ${status}`}`));
  });
  // Other methods that node:http calls on a socket.
  const same = () => stream;
  return Object.assign(stream, {
    setTimeout: same,
    setKeepAlive: same,
    setNoDelay: same,
    ref: same,
    unref: same,
  });
}

/** The host's real name, for other connections, since the destination may be an alias in ~/.ssh/config. */
export async function sshHostName({ destination }: SshHost): Promise<string> {
  const { stdout } = await execa('ssh', ['-G', '--', destination], { reject: false });
  return /^hostname (\S+)$/m.exec(stdout ?? '')?.[1] ?? destination;
}
