// A real engine that is made to lack abilities, in the ways that rootless engines do.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Dockerode from 'dockerode';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import type { Capability } from '../harness/core/environment.ts';
import { describeDocker } from './engine.fixture.ts';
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

await describeDocker('an engine with limited abilities', () => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-limited-'));
  afterEach(() => void vi.restoreAllMocks());
  afterAll(() => rmSync(directory, { recursive: true }));

  const up = (memoryMiB?: number) =>
    dockerEnvironment(memoryMiB === undefined ? {} : { memoryMiB }).up({
      nodes: ['n1'],
      ports: [],
      directory,
      needs,
      signal: new AbortController().signal,
      onUnexpectedExit: () => {},
    });

  it('lacks power without loop devices, freeze without a freezer, and cpu if it ignores limits', async () => {
    changeContainers((host) => {
      if (host.DeviceCgroupRules !== undefined) throw new Error('operation not permitted');
      return host;
    });
    vi.spyOn(Dockerode.Container.prototype, 'pause').mockRejectedValue(new Error('no cgroup'));
    vi.spyOn(Dockerode.Container.prototype, 'update').mockResolvedValue(undefined);
    await using environment = await up();
    expect(needs.map((need) => environment.lacks(need))).toEqual([
      expect.stringMatching(/^the engine cannot mount loop devices.*operation not permitted/),
      expect.stringMatching(/^the engine cannot freeze containers.*no cgroup/),
      "the engine cannot limit a container's CPU (it accepted a limit, but did not apply it)",
    ]);
    expect(environment.lacks('disk-read-only')).toBeUndefined();
  });

  it('does not start nodes whose memory limit it ignores', async () => {
    changeContainers((host) => ({ ...host, Memory: 0, MemorySwap: 0 }));
    await expect(up(100)).rejects.toThrow('--node-memory is not possible here');
  });
});
