import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Node } from '../../harness/core/environment.ts';
import { describeDocker } from '../engine.fixture.ts';
import { helperImage } from '../images/helper-image.fixture.ts';
import { dockerEnvironment } from '../provider.ts';

/** Becomes another user, whom root may not signal without CAP_KILL, and takes all PIDs but the number in its argument. */
const hog = `use POSIX; POSIX::setuid(1234) or die; $| = 1; my @children;
while (defined(my $pid = fork)) { $pid or sleep; push @children, $pid }
for (1 .. $ARGV[0]) { kill 9, pop @children; wait }
print 1 + @children, " processes, $ARGV[0] spare\\n"; sleep`;

await describeDocker('a node with restrictions', (engine) => {
  it('lacks its dropped rights, and can be killed and started after it has used up its PIDs', async () => {
    const images = [(await helperImage(engine)).name];
    const directory = await mkdtemp(join(tmpdir(), 'faultline-restrictions-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    const restrictions = { droppedCapabilities: ['KILL'], hasReadOnlyRoot: true, maxTasks: 20 } as const;
    await using environment = await dockerEnvironment().up({
      nodes: ['db'],
      ports: [],
      software: { images, containers: { db: { images, user: '0', restrictions } } },
      directory,
      needs: ['clock'],
      signal: new AbortController().signal,
      onUnexpectedExit: () => {},
    });
    const node = environment.nodes[0] as Node;
    // Docker's defaults, without KILL and without the clock tracer's SYS_PTRACE.
    expect(await node.run?.({ argv: ['grep', 'CapBnd', '/proc/self/status'] })).toContain('a80425db');
    await expect(node.run?.({ argv: ['touch', '/new'] })).rejects.toThrow('Read-only file system');

    const log = () => readFile(join(directory, 'nodes/db/log.txt'), 'utf8');
    // A command needs several processes, and the fork of any of them may fail.
    for (const spare of [0, 1, 2]) {
      await node.start({ argv: ['perl', '-e', hog, String(spare)] });
      await expect.poll(log, { timeout: 120_000 }).toContain(`${spare} spare`);
      await expect(node.run?.({ argv: ['true'] })).rejects.toThrow('exit code 126');
      expect(await node.state()).toBe('running');
      await node.signal('SIGKILL');
    }
    expect(Number(/(\d+) processes/.exec(await log())?.[1])).toBeLessThanOrEqual(20);
    await node.start({ argv: ['sleep', '600'] });
    expect(await node.state()).toBe('running');
  }, 600_000);
});
