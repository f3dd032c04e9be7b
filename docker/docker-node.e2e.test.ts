// A node in a real container, beyond the contract of all environments.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { runMark } from '../harness/core/clean-up/ledger.ts';
import type { UnexpectedExit } from '../harness/core/environment.ts';
import { DockerNode } from './docker-node.ts';
import { ownerLabel, runLabel } from './engine/labels.ts';
import { removeRun } from './engine/leftovers.ts';
import { makeVolume } from './engine/make-volume.ts';
import { currentOwner } from './engine/owner.ts';
import { describeDocker } from './engine.fixture.ts';
import { ensureImage } from './images/image.ts';
import { followEvents } from './machines/container-watch.ts';
import { Machine } from './machines/machine.ts';

const limits = { SIGKILL: 5_000, SIGTERM: 5_000, SIGINT: 5_000, SIGSTOP: 5_000, SIGCONT: 5_000 };
const soon = { timeout: 60_000, interval: 50 };
const idle = { argv: ['node', '-e', 'setInterval(() => undefined, 1000)'] };

await describeDocker('a node in a container', (engine) => {
  const run = runMark();
  const labels = { [runLabel]: run, [ownerLabel]: currentOwner(engine) };
  const name = `faultline-${run.slice(0, 10)}`;
  const directory = mkdtempSync(join(tmpdir(), 'faultline-node-'));
  const exits: UnexpectedExit[] = [];
  const losses: string[] = [];
  let stopWatching: () => void;
  let image: string;
  let node: DockerNode;
  let machine: Machine;

  beforeAll(async () => {
    image = (
      await ensureImage(engine, {
        software: 'register',
        note: () => {},
        signal: new AbortController().signal,
      })
    ).name;
    await makeVolume(engine, { name: `${name}-data`, labels, isLimited: true, ownerId: 1000 });
    const helper = await engine.attempt('create a helper', (docker) =>
      docker.createContainer({
        name: `${name}-net`,
        Image: image,
        Labels: labels,
        Entrypoint: ['sleep', '600'],
        HostConfig: {
          NetworkMode: 'none',
          Init: true,
          Mounts: [{ Type: 'volume', Source: `${name}-data`, Target: '/data' }],
        },
      }),
    );
    await helper.start();
    machine = new Machine({
      engine,
      container: name,
      image,
      helper: `${name}-net`,
      volume: `${name}-data`,
      labels,
      memoryBytes: 128 * 2 ** 20,
      onLost: (reason) => losses.push(reason),
    });
    node = await DockerNode.up({
      name: 'n1',
      machine,
      ports: new Map([['client', { inside: 7000, published: { host: '127.0.0.1', port: 1 } }]]),
      addressOf: () => ({ host: '127.0.0.1', port: 7000 }),
      directory: join(directory, 'n1'),
      limits,
      diskIsLimited: true,
      networkIsGone: () => false,
      onUnexpectedExit: (exit) => exits.push(exit),
    });
    stopWatching = await followEvents(engine, [node.watch]);
  }, 180_000);

  beforeEach(async () => {
    await node.start(idle);
  });

  afterEach(async () => {
    await node.freezer.thaw();
    if ((await node.state()) !== 'dead') await node.signal('SIGKILL');
    exits.length = 0;
    expect(losses).toEqual([]);
  });

  afterAll(async () => {
    stopWatching();
    node.close();
    await removeRun(engine, run);
    rmSync(directory, { recursive: true, force: true });
  });

  const fresh = async (...argv: string[]) => {
    await node.signal('SIGKILL');
    await node.start({ argv });
  };

  it('signals its whole process tree, and nothing else', async () => {
    const states = async () => {
      const letters =
        'cat /proc/[0-9]*/stat 2>/dev/null | sed -n "s/.*(sleep) \\(.\\).*/\\1/p" | sort | tr -d "\\n"';
      return node.run({ argv: ['sh', '-c', letters] });
    };
    await fresh('sh', '-c', 'setsid sleep 100 & (setsid sh -c "env -i sleep 100 &" &); sleep 100');
    await vi.waitFor(async () => expect(await states()).toBe('SSS'), soon);
    await node.signal('SIGSTOP');
    expect([await states(), await node.state()]).toEqual(['TTT', 'paused']);
    await node.signal('SIGCONT');
    expect([await states(), await node.state()]).toEqual(['SSS', 'running']);
    await node.signal('SIGTERM');
    expect([await states(), await node.state()]).toEqual(['', 'dead']);
    await node.start({ argv: ['sh', '-c', 'setsid sleep 100 & exit 0'] });
    await vi.waitFor(async () => expect(await node.state()).toBe('dead'), soon);
    await node.start(idle);
    expect(await states()).toBe('');
    exits.length = 0;
  });

  it('runs its process without privileges', async () => {
    await fresh('sh', '-c', 'id -u; grep -E "^(CapEff|NoNewPrivs)" /proc/self/status; sleep 60');
    await vi.waitFor(() => {
      const log = readFileSync(node.logFiles[0] ?? '', 'utf8');
      expect(log).toMatch(/^1000\nCapEff:\t0000000000000000\nNoNewPrivs:\t1$/m);
    }, soon);
  });

  it('names a command that it cannot run', async () => {
    await expect(fresh('/data/hidden/program')).rejects.toThrow(
      "cannot start /data/hidden/program: it is not installed in the node's container, or its user may not execute it",
    );
  });

  it('passes arguments with any characters', async () => {
    const words = ["it's", '$(id) `id` "x"', 'two\nlines', 'ünïcode\\', '', '-n', '*'];
    await fresh(
      'node',
      '-e',
      'console.log(JSON.stringify(process.argv.slice(1))); setInterval(() => {}, 1e3)',
      '--',
      ...words,
    );
    await vi.waitFor(() => {
      expect(readFileSync(node.logFiles[0] ?? '', 'utf8')).toContain(JSON.stringify(words));
    }, soon);
  });

  it('keeps its data when it is switched off', async () => {
    await fresh('sh', '-c', 'echo precious > /data/node/kept; echo it is kept; sleep 60');
    await vi.waitFor(() => {
      expect(readFileSync(node.logFiles[0] ?? '', 'utf8')).toMatch(/^it is kept$/m);
    }, soon);
    await node.power.off();
    expect(await node.state()).toBe('dead');
    expect((await engine.look(name))?.State).toMatchObject({ ExitCode: 137 });
    await node.power.off();
    await node.power.on();
    await node.start({ argv: ['sh', '-c', 'cat /data/node/kept; sleep 60'] });
    await vi.waitFor(() => {
      expect(readFileSync(node.logFiles[0] ?? '', 'utf8')).toMatch(/^precious$/m);
    }, soon);
    expect(exits).toEqual([]);
  });

  it('has files that can be copied while it runs, is frozen or is powered off', async () => {
    const script = `cd /tmp; mkdir out-directory; touch other out-empty out-directory/out-nested
head -c 20000000 /dev/zero >out-large`;
    await node.run({ argv: ['sh', '-c', script] }, soon.timeout);
    const copiedSizes = async () => {
      const target = mkdtempSync(join(directory, 'copy-'));
      await node.copyFiles({ directory: '/tmp', prefix: 'out-' }, target);
      return Object.fromEntries(
        readdirSync(target).map((file) => [file, readFileSync(join(target, file)).length]),
      );
    };
    const sizes = { 'out-empty': 0, 'out-large': 20_000_000 };
    expect(await copiedSizes()).toEqual(sizes);
    await node.freezer.freeze();
    expect(await copiedSizes()).toEqual(sizes);
    await node.power.off();
    expect(await copiedSizes()).toEqual(sizes);
  });

  it('has files that can be copied while they grow', async () => {
    await node.run({ argv: ['sh', '-c', 'seq 100000 >/tmp/growing'] }, soon.timeout);
    await fresh('sh', '-c', 'n=100000; while :; do echo $((n += 1)); done >>/tmp/growing');
    await node.copyFiles({ directory: '/tmp', prefix: 'growing' }, directory);
    const lines = readFileSync(join(directory, 'growing'), 'utf8').split('\n').slice(0, -1);
    expect(lines.length).toBeGreaterThanOrEqual(100_000);
    expect(lines.find((line, index) => Number(line) !== index + 1)).toBeUndefined();
  });

  it('is powered on when a process starts', async () => {
    await node.power.off();
    await node.start(idle);
    expect(await node.state()).toBe('running');
  });

  it('can be frozen, and is thawed by thaw or SIGCONT', async () => {
    await node.freezer.freeze();
    expect(await machine.isFrozen()).toBe(true);
    expect(await node.state()).toBe('paused');
    await node.signal('SIGCONT');
    expect(await node.state()).toBe('running');
    await node.freezer.freeze();
    await node.freezer.thaw();
    expect(await node.state()).toBe('running');
    await node.signal('SIGSTOP');
    await node.freezer.thaw();
    expect(await node.state()).toBe('running');
  });

  it('can be killed while it is frozen', async () => {
    await node.freezer.freeze();
    await node.signal('SIGKILL');
    expect(await node.state()).toBe('dead');
  });

  it('has a CPU limit that can be removed', async () => {
    expect(await node.cpu.limit(0.1)).toEqual({ share: 0.1 });
    expect(await node.cpu.limit(undefined)).toEqual({ share: null });
  });

  it('has a disk that can be filled and freed', async () => {
    expect(await node.disk?.fill()).toMatchObject({ writable: false });
    await fresh('sh', '-c', 'head -c 9999 /dev/zero > /data/node/more; sleep 60');
    await vi.waitFor(() => {
      expect(readFileSync(node.logFiles[0] ?? '', 'utf8')).toMatch(/No space left on device/);
    }, soon);
    expect(await node.disk?.free()).toMatchObject({ writable: true });
  });

  it('can switch its disk to read-only and back', async () => {
    await expect(node.disk?.setReadOnly(true)).rejects.toThrow(/n1.*process is running/);
    await node.signal('SIGKILL');
    expect(await node.disk?.setReadOnly(true)).toMatchObject({ writable: false });
    await node.start({ argv: ['sh', '-c', 'echo x > /data/node/more; sleep 60'] });
    await vi.waitFor(() => {
      expect(readFileSync(node.logFiles[0] ?? '', 'utf8')).toMatch(/Read-only file system/);
    }, soon);
    await node.signal('SIGKILL');
    expect(await node.disk?.setReadOnly(false)).toMatchObject({ writable: true });
  });

  it('reports a process that exceeded its memory limit', async () => {
    await fresh('node', '-e', 'const all = []; for (;;) all.push(Buffer.alloc(1e7, 1))');
    await vi.waitFor(() => expect(exits).toHaveLength(1), soon);
    expect(exits[0]).toMatchObject({ node: 'n1', signal: 'SIGKILL' });
    expect(exits[0]?.lastWords).toMatch(/out of memory/);
  });

  it('reports an exit with the end of its log', async () => {
    await fresh('sh', '-c', 'echo it is over; exit 3');
    await vi.waitFor(() => expect(exits).toHaveLength(1), soon);
    expect(exits[0]).toMatchObject({
      code: 3,
      signal: null,
      lastWords: expect.stringMatching(/it is over$/),
    });
  });

  it('reports a process that takes its container down as crashed, also right after a power fault', async () => {
    await node.power.off();
    await node.start({ argv: ['sh', '-c', 'kill 1; sleep 60'] });
    await vi.waitFor(() => expect(exits).toHaveLength(1), soon);
    expect(exits[0]?.lastWords).toMatch(/its container exited/);
    expect(await node.state()).toBe('dead');
  });
});
