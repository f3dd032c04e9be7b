import { chmod, mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { describeDocker } from '../engine.fixture.ts';
import { dockerEnvironment } from '../provider.ts';
import { nodeUserId } from './project-mount.ts';

await describeDocker('a project that other users cannot read', () => {
  it('is readable on a node, except for private files', async ({ skip }) => {
    const folder = await mkdtemp(join(tmpdir(), 'faultline-project-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    skip((await stat(folder)).uid === nodeUserId, 'the nodes have the same user as this test');
    const [shared, secret] = [join(folder, 'shared'), join(folder, 'secret')];
    for (const file of [shared, secret]) await writeFile(file, 'plum', { mode: 0o600 });
    await chmod(shared, 0o640);
    const directory = await mkdtemp(join(tmpdir(), 'faultline-run-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    await using environment = await dockerEnvironment().up({
      nodes: ['n1'],
      ports: [],
      folder,
      directory,
      signal: new AbortController().signal,
      onUnexpectedExit: () => {},
    });
    const [node] = environment.nodes;
    expect(await node?.run?.({ argv: ['cat', shared] })).toBe('plum');
    await expect(node?.start({ argv: ['node', secret] })).rejects.toThrow(`cannot read ${secret}`);
    expect((await stat(folder)).mode & 0o777).toBe(0o700);
  }, 600_000);
});
