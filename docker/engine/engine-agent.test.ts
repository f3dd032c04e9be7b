// Connections to a fake engine by its socket, by TCP over IPv6 and by ssh.

import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Engine } from './engine.ts';
import { type FakeEngine, fakeEngine } from './fake-engine.fixture.ts';

let directory: string;
let fake: FakeEngine;
let socket: string;

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-ssh-'));
  fake = await fakeEngine();
  socket = fake.host.replace('unix://', '');
  vi.stubEnv('DOCKER_CONFIG', directory);
  vi.stubEnv('DOCKER_TLS_VERIFY', '');
});

afterEach(async () => {
  vi.unstubAllEnvs();
  await fake[Symbol.asyncDispose]();
  rmSync(directory, { recursive: true, force: true });
});

it('asks the engine to keep each connection open, and closes it after one request', async () => {
  vi.stubEnv('DOCKER_HOST', fake.host);
  const engine = await Engine.open(60_000);
  const archive = Buffer.alloc(700_000);
  for (const body of [archive, Readable.from([archive])])
    await engine.find('copy', (docker) => docker.getContainer('a').putArchive(body, { path: '/' }));
  expect(new Set(fake.received.map(({ headers }) => headers.connection))).toEqual(new Set(['keep-alive']));
  const sockets = fake.received.map((request) => request.socket);
  expect(new Set(sockets).size).toBe(sockets.length);
  await vi.waitUntil(() => sockets.every(({ readableEnded }) => readableEnded), 60_000);
});

it('is reached at an IPv6 address', async () => {
  const relay = createServer((client) => {
    client.on('error', () => undefined);
    const engine = connect({ path: socket });
    engine.on('error', () => undefined);
    client.pipe(engine).pipe(client);
  });
  await new Promise<void>((resolve) => {
    relay.listen(0, '::1', resolve);
  });
  vi.stubEnv('DOCKER_HOST', `tcp://[::1]:${(relay.address() as AddressInfo).port}`);
  try {
    const engine = await Engine.open();
    expect(engine.facts.version).toBe('20.10.24');
    expect(engine.isRemote).toBe(false);
    expect(fake.requests).toContain('GET /info');
    expect(process.env['DOCKER_HOST']).toContain('[::1]');
  } finally {
    relay.close();
  }
});

/** A fake ssh program, which connects to the engine or fails. */
function addSsh(): void {
  const dial = `const s = require("net").connect(${JSON.stringify(socket)}); process.stdin.pipe(s).pipe(process.stdout)`;
  const script = `case "$*" in
-G*) echo 'hostname 192.0.2.7'; exit ;;
*nowhere*) echo 'ssh: Could not resolve hostname nowhere' >&2; exit 255 ;;
*' -l me -p 2222 -- devbox docker system dial-stdio') exec '${process.execPath}' -e '${dial}' ;;
esac
echo "unexpected: $*" >&2; exit 1`;
  writeFileSync(join(directory, 'ssh'), `#!/bin/sh\n${script}\n`);
  chmodSync(join(directory, 'ssh'), 0o755);
  vi.stubEnv('PATH', `${directory}${delimiter}${process.env['PATH']}`);
}

it("is reached over ssh, with its ports on the host's real name", async () => {
  addSsh();
  vi.stubEnv('DOCKER_HOST', 'ssh://me@devbox:2222');
  const engine = await Engine.open(60_000);
  expect(engine.facts.version).toBe('20.10.24');
  expect(engine.host).toBe('192.0.2.7');
  expect(engine.isRemote).toBe(true);
});

it('reports the error of a failed ssh', async () => {
  addSsh();
  vi.stubEnv('DOCKER_HOST', 'ssh://nowhere');
  await expect(Engine.open(60_000)).rejects.toThrow(
    /^cannot use the Docker engine at ssh:\/\/nowhere \(set by DOCKER_HOST\): ssh nowhere: ssh: Could not resolve hostname nowhere; .*$/,
  );
});
