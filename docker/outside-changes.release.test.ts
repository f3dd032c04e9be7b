// What someone else does to a node's container ends the run as a failure of the environment, and is never a crash of the store.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { NodeSoftware, UnexpectedExit } from '../harness/core/environment.ts';
import type { DockerEnvironment } from './docker-environment.ts';
import type { DockerNode } from './docker-node.ts';
import { describeDocker } from './engine.fixture.ts';
import { helperImage } from './images/helper-image.fixture.ts';
import { dockerEnvironment } from './provider.ts';

const signal = new AbortController().signal;
const soon = { timeout: 120_000 };

const changes = {
  'rm -f': 'removed',
  stop: 'stopped',
  kill: 'stopped',
  restart: 'stopped',
  pause: 'paused',
} as const;

const faults = {
  running: async () => {},
  killed: (node: DockerNode) => node.signal('SIGKILL'),
  paused: (node: DockerNode) => node.signal('SIGSTOP'),
  frozen: (node: DockerNode) => node.freezer.freeze(),
  'powered off': (node: DockerNode) => node.power.off(),
};

type Case = [command: keyof typeof changes, state: keyof typeof faults];

const commands = Object.keys(changes) as Case[0][];
const cases: Case[] = [
  ...commands.flatMap((command): Case[] => [
    [command, 'running'],
    [command, 'killed'],
    [command, 'paused'],
  ]),
  ['rm -f', 'frozen'],
  ['kill', 'frozen'],
  ['rm -f', 'powered off'],
];

await describeDocker("a node's container", (engine) => {
  describe.each(["Faultline's image", "a store's own image"])('with %s', (kind) => {
    async function startNode() {
      const { name: image } = await helperImage(engine);
      const software: NodeSoftware | undefined = kind.includes('own') ? { images: [image] } : undefined;
      const directory = await mkdtemp(join(tmpdir(), 'faultline-outside-'));
      const exits: UnexpectedExit[] = [];
      const losses: string[] = [];
      const environment = (await dockerEnvironment({ memoryMiB: 128 }).up({
        nodes: ['n1'],
        ports: ['client'],
        ...(software && { software }),
        directory,
        signal,
        onUnexpectedExit: (exit) => exits.push(exit),
        onLost: (reason) => losses.push(reason),
      })) as DockerEnvironment;
      onTestFinished(async () => {
        await environment[Symbol.asyncDispose]();
        await rm(directory, { recursive: true });
      }, soon.timeout);
      return { node: environment.nodes[0] as DockerNode, exits, losses };
    }

    it.each(cases)('is lost after docker %s while the node is %s', async (command, state) => {
      const { node, exits, losses } = await startNode();
      const { container } = node.watch;
      await node.start({ argv: ['sleep', '600'] });
      await faults[state](node);
      await execa('docker', [...command.split(' '), container]);
      await expect
        .poll(() => losses, soon)
        .toEqual([`the container ${container} was ${changes[command]} from outside Faultline`]);
      await expect.poll(async () => (await engine.look(container))?.State.Paused, soon).not.toBe(true);
      expect(exits).toEqual([]);
    });

    it.each([
      ['takes its container down', ['sh', '-c', 'sleep 1; kill 1; sleep 600'], /its container exited/],
      [
        'runs out of memory',
        ['node', '-e', 'const all = []; for (;;) all.push(Buffer.alloc(1e7, 1))'],
        /out of memory/,
      ],
    ])("reports a crash of a process that %s, after Faultline's own faults", async (_, argv, lastWords) => {
      const { node, exits, losses } = await startNode();
      await node.freezer.freeze();
      await node.freezer.thaw();
      await node.disk.setReadOnly(false);
      await node.power.off();
      await node.start({ argv });
      await expect.poll(() => exits, soon).toMatchObject([{ lastWords: expect.stringMatching(lastWords) }]);
      expect(losses).toEqual([]);
    });
  });
});
