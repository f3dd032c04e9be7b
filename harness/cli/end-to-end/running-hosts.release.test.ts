// Clusters on other machines, reached through ssh and kubectl. The machines are namespaces of this one: hosts with a real sshd, and pods with
// a stand-in for kubectl.

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { eachFaultOnce, untilViolation } from './real-time.fixture.ts';

const testdata = (name: string) => fileURLToPath(new URL(`testdata/${name}`, import.meta.url));
const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
const tool = [process.execPath, scriptPath('harness/cli/main.ts')];
const store = ['--system', testdata('one-writer-client.mjs'), '--client-port', '7000', '--yes'];
const staleReads = ['--system', testdata('one-writer-cached.mjs'), '--client-port', '7000', '--yes'];
const run = ['--rate', '40'];
const nodes = ['db1', 'db2', 'db3'];

const isPossible = process.getuid?.() === 0 && existsSync('/usr/sbin/sshd');
if (!isPossible && process.env['CI'] === 'true')
  throw new Error('CI needs root and sshd; .ci/run installs it');

describe.skipIf(!isPossible)('existing machines', () => {
  const beside = (machines: string, cwd: string, ...command: readonly string[]) =>
    execa('unshare', [...namespaces, 'sh', testdata(machines), testdata('one-writer.mjs'), ...command], {
      reject: false,
      cwd,
      forceKillAfterDelay: false,
    });

  it('hosts are checked under faults, which end with the controller', { timeout: 600_000 }, async () => {
    await using directory = await workplace();
    const hosts = ['--env', 'ssh', '--nodes', 'db1,db2,db3', '--ssh-config', '/run/lab/ssh_config'];
    const program = ['--process', 'keeper', '--start-command', '/run/lab/keeper /run/lab/start'];
    const faults = await eachFaultOnce(directory.path, nodes, {
      partition: 'one',
      kill: 'one',
      pause: 'one',
    });
    const { stdout, stderr, exitCode } = await beside(
      'on-hosts.sh',
      directory.path,
      ...tool,
      'test',
      'register',
      ...hosts,
      ...program,
      ...store,
      ...run,
      ...faults,
    );
    expect(exitCode, `${stderr}\n${stdout}`).toBe(exitCodes.valid);
    expect(stdout).toMatch(/^VALID: .* partitions?, \d+ pauses? and \d+ kills?/);

    const killed = await beside(
      'on-hosts.sh',
      directory.path,
      'sh',
      testdata('kill-controller.sh'),
      ...tool,
      'inject',
      'partition',
      'db1',
      ...hosts,
      '--yes',
    );
    expect(killed.stdout, killed.stderr).toMatch(/in force: .*DROP[^]*afterwards: $/);
  });

  it('pods are checked under faults, and are rescheduled elsewhere', { timeout: 600_000 }, async () => {
    await using directory = await workplace();
    // The first of the two pods to return cannot reach the other yet, and must still take part in the partition.
    const faults = await eachFaultOnce(directory.path, nodes, { power: ['db2', 'db3'], partition: 'one' });
    const pods = ['--env', 'kubernetes', '--selector', 'app=db', ...faults];
    const { stdout, stderr, exitCode } = await beside(
      'on-pods.sh',
      directory.path,
      ...tool,
      'test',
      'register',
      ...pods,
      ...store,
      ...run,
    );
    expect(exitCode, `${stderr}\n${stdout}`).toBe(exitCodes.valid);
    expect(stdout).toMatch(/^VALID: .* partitions? and \d+ power loss/);
    expect(stderr).toMatch(/db\d is now the pod db\d-1/);
  });

  it('pods without a volume are not killed', { timeout: 600_000 }, async () => {
    await using directory = await workplace();
    const pods = ['--env', 'kubernetes', '--selector', 'app=db', '--nemesis', 'kill'];
    const test = ['env', 'LAB_NO_VOLUME=1', ...tool, 'test', 'register', ...pods, ...store, ...run];
    const { stderr, exitCode } = await beside('on-pods.sh', directory.path, ...test);
    expect(stderr).toContain("db1, db2, db3: a kill would destroy the store's data");
    expect(exitCode).not.toBe(exitCodes.valid);
  });

  it.each([
    ['hosts', '--env ssh --nodes db1,db2,db3 --ssh-config /run/lab/ssh_config'],
    ['pods', '--env kubernetes --selector app=db'],
  ])('%s with stale reads are invalid', { timeout: 600_000 }, async (machines, environment) => {
    await using directory = await workplace();
    const test = ['test', 'register', ...environment.split(' '), ...staleReads, ...run, ...untilViolation];
    const { stdout, stderr, exitCode } = await beside(`on-${machines}.sh`, directory.path, ...tool, ...test);
    expect(stdout, stderr).toMatch(/^INVALID: /);
    expect(exitCode).toBe(exitCodes.violation);
  });
});
