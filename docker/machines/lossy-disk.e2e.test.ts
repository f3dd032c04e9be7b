import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { describeDocker } from '../engine.fixture.ts';
import { dockerEnvironment } from '../provider.ts';

await describeDocker("a node's disk in Docker", () => {
  it('ends the run, and lets no process start, if it cannot be mounted again after a power loss', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'faultline-disk-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    const name = `busy${process.pid}`;
    const losses: string[] = [];
    await using environment = await dockerEnvironment().up({
      nodes: [name],
      ports: ['client'],
      directory,
      needs: ['power'],
      signal: new AbortController().signal,
      onUnexpectedExit: () => {},
      onLost: (reason) => losses.push(reason),
    });
    const [node] = environment.nodes;
    const { stdout: disk } = await execa('docker', ['ps', '--quiet', '--filter', `name=-${name}-disk$`]);
    // A mount on the disk keeps it from being unmounted.
    await execa('docker', ['exec', disk, 'mount', '-t', 'tmpfs', 'busy', '/mnt/data/node']);

    await expect(node?.power?.off()).rejects.toThrow(/busy/);
    expect(losses).toEqual([expect.stringContaining(`the disk of ${name} could not be mounted again`)]);
    await expect(node?.start({ argv: ['sleep', '60'] })).rejects.toThrow(/busy/);
  }, 600_000);
});
