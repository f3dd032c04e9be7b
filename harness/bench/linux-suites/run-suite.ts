// Runs a suite on Linux and on a simulated node. On both, it is an unprivileged user in its own namespaces,
// so it reaches no network and cannot change the host's clock, users or mounts.

import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { architectureOf } from '../../core/process/architectures.ts';
import { simulatorFor } from '../../simulator/simulator-binary.ts';
import { listedTests } from './known-differences.ts';
import { checkout, prepareSuite, type SuiteCommand } from './suites.ts';

export type Side = 'linux' | 'simulator';

const timeoutMs = 600_000;
const nobody = '65534';

function unprivileged({ argv, directory = '.' }: SuiteCommand): readonly string[] {
  const user = ['--reuid', nobody, '--regid', nobody, '--clear-groups', '--no-new-privs'];
  return ['setpriv', ...user, 'env', '--chdir', directory, ...argv];
}

function onLinux(): readonly string[] {
  const namespaces = ['--net', '--ipc', '--uts', '--pid', '--mount-proc', '--kill-child'];
  const script =
    'ip link set lo up; mount -t tmpfs tmpfs /tmp; mount -t tmpfs tmpfs /dev/shm; cd /tmp; "$@"; exit';
  return ['unshare', ...namespaces, 'sh', '-ec', script, 'sh'];
}

function inSimulator(directory: string): readonly string[] {
  const built = join(checkout, 'dist/harness/simulator');
  const flags = ['--seed', '1', '--out', join(directory, 'out'), '--keep', directory];
  const script = ': <"/sim/machines n1"; : <"/sim/disk n1"; SIM_MACHINE=n1 "$@"; exit';
  return [simulatorFor(architectureOf(process) ?? 'x64', built), ...flags, '--', 'sh', '-ec', script, 'sh'];
}

/** Returns the suite's output. Needs root. */
export async function runSuite(suite: string, side: Side): Promise<string> {
  // Both sides get an empty /tmp.
  const directory = await mkdtemp('/var/tmp/faultline-suite-');
  try {
    await chmod(directory, 0o755);
    const omitted = listedTests(suite).flatMap(({ name, hangs }) =>
      hangs === true && side === 'simulator' ? name : [],
    );
    const command = unprivileged(await prepareSuite(suite, directory, omitted));
    const [file = '', ...args] = [...(side === 'linux' ? onLinux() : inSimulator(directory)), ...command];
    const { all } = await execa(file, args, {
      extendEnv: false,
      env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/tmp', LANG: 'C.UTF-8' },
      stdin: 'ignore',
      all: true,
      reject: false,
      timeout: timeoutMs,
      killSignal: 'SIGKILL',
    });
    return all;
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
