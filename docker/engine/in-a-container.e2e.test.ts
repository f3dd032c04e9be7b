// The compiled program in a container with the engine's socket.

import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { runMark } from '../../harness/core/clean-up/ledger.ts';
import { describeDocker } from '../engine.fixture.ts';
import { ensureImage } from '../images/image.ts';
import { ownerLabel, runLabel } from './labels.ts';
import { removeRun } from './leftovers.ts';
import { currentOwner } from './owner.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Starts a Docker environment, which connects to its nodes, and disposes of it. */
const script = `
const { dockerEnvironment } = await import('/app/dist/docker/provider.js');
const { networkInterfaces } = await import('node:os');
const count = () => Object.keys(networkInterfaces()).length;
const before = count();
const environment = await dockerEnvironment().up({
  nodes: ['n1'],
  ports: ['client'],
  directory: '/tmp/run',
  signal: new AbortController().signal,
  onUnexpectedExit() {},
});
const during = count();
await environment[Symbol.asyncDispose]();
console.log('networks: ' + before + ', ' + during + ', ' + count());
`;

await describeDocker('a controller in a container', (engine) => {
  const { host } = engine.endpoint;
  const socket = host.kind === 'socket' && engine.ownContainer === undefined ? host.path : undefined;

  it.skipIf(socket === undefined)(
    'joins the network of the nodes, and leaves it at the end',
    async () => {
      const signal = new AbortController().signal;
      const { id } = await ensureImage(engine, { software: 'register', note: () => undefined, signal });
      const run = runMark();
      try {
        const output = await engine.attempt(
          'run the program in a container',
          async (docker) => {
            const container = await docker.createContainer({
              Image: id,
              User: '0:0',
              Labels: { [runLabel]: run, [ownerLabel]: currentOwner(engine) },
              Entrypoint: ['node', '--input-type=module', '-e', script],
              Tty: true,
              HostConfig: { Binds: [`${socket}:/var/run/docker.sock`, `${root}:/app:ro`] },
            });
            await container.start();
            await container.wait();
            return String(await container.logs({ stdout: true, stderr: true }));
          },
          150_000,
        );
        expect(output.trim()).toBe('networks: 2, 3, 2');
      } finally {
        await removeRun(engine, run);
      }
    },
    180_000,
  );
});
