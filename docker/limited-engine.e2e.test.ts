// A real engine that is made to lack abilities, in the ways that rootless engines do.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Dockerode from 'dockerode';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import type { Capability } from '../harness/core/environment.ts';
import { helperName } from './attach/joined-helper.ts';
import { attachedContainers } from './attach/provider.ts';
import { describeDocker } from './engine.fixture.ts';
import { helperImage } from './images/helper-image.fixture.ts';
import { ensureImage } from './images/image.ts';
import { dockerEnvironment } from './provider.ts';

const needs: readonly Capability[] = ['power', 'freeze', 'cpu'];

const createContainer = Reflect.get(Dockerode.prototype, 'createContainer');

/** `change` may also throw, to refuse the container. */
function changeContainers(change: (host: Dockerode.HostConfig) => Dockerode.HostConfig): void {
  vi.spyOn(Dockerode.prototype, 'createContainer').mockImplementation(async function (
    this: Dockerode,
    options,
  ) {
    return createContainer.call(this, { ...options, HostConfig: change(options.HostConfig ?? {}) });
  });
}

await describeDocker('an engine with limited abilities', (engine) => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-limited-'));
  afterEach(() => void vi.restoreAllMocks());
  afterAll(() => rmSync(directory, { recursive: true }));

  const { signal } = new AbortController();
  const wanted = { nodes: ['n1'], ports: [], directory, needs, signal, onUnexpectedExit: () => {} };

  it('lacks power without loop devices, freeze without a freezer, and cpu if it ignores limits', async () => {
    changeContainers((host) => {
      if (host.DeviceCgroupRules !== undefined) throw new Error('operation not permitted');
      return host;
    });
    vi.spyOn(Dockerode.Container.prototype, 'pause').mockRejectedValue(new Error('no cgroup'));
    vi.spyOn(Dockerode.Container.prototype, 'update').mockResolvedValue(undefined);
    await using environment = await dockerEnvironment().up(wanted);
    expect(needs.map((need) => environment.lacks(need))).toEqual([
      expect.stringMatching(/^the engine cannot mount loop devices.*operation not permitted/),
      expect.stringMatching(/^the engine cannot freeze containers.*no cgroup/),
      "the engine cannot limit a container's CPU (it accepted a limit, but did not apply it)",
    ]);
    expect(environment.lacks('disk-read-only')).toBeUndefined();
  });

  it('does not start nodes whose memory limit it ignores', async () => {
    changeContainers((host) => ({ ...host, Memory: 0, MemorySwap: 0 }));
    await expect(dockerEnvironment({ memoryMiB: 100 }).up(wanted)).rejects.toThrow(
      '--node-memory is not possible here',
    );
  });

  it('does not start a service whose own limits it ignores', async () => {
    const images = [(await helperImage(engine)).name];
    const restrictions = { memoryBytes: 2 ** 26, maxTasks: 50, cpus: 0.5 };
    const software = { images, containers: { n1: { images, restrictions } } };
    changeContainers((host) => ({ ...host, Memory: 0, PidsLimit: 0, CpuQuota: 0 }));
    await expect(dockerEnvironment().up({ ...wanted, needs: [], software })).rejects.toThrow(
      'n1: the engine does not apply its limits (memory, pids, cpu)',
    );
  });

  it('is not attached to if its containers have no cgroups', async () => {
    const { name } = await ensureImage(engine, { software: 'register', note: () => {}, signal });
    const container = await engine.attempt('create a container', (docker) =>
      docker.createContainer({ Image: name, Entrypoint: ['sleep', '600'] }),
    );
    try {
      await container.start();
      // Outside the host's PID namespace, the helper finds no process in the container's cgroup either.
      changeContainers((host) => ({ ...host, PidMode: '' }));
      const attached = attachedContainers({
        name: 'containers',
        find: async () => new Map([['n1', container.id]]),
      });
      await expect(attached.up({ ...wanted, needs: [] })).rejects.toThrow('has no cgroup of its own');
      expect(await engine.look(helperName(container))).toBeUndefined();
    } finally {
      await container.remove({ force: true });
    }
  });
});
