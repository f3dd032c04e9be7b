// A Debian 13 guest under QEMU, with the packed package installed for an ordinary user. The scripts are in testdata/guest/.

import { createHash } from 'node:crypto';
import { appendFile, mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { describe, it } from 'vitest';
import { scriptPath } from '../../core/process/script-path.ts';

type Architecture = 'amd64' | 'arm64';

export interface GuestResult {
  readonly exitCode?: number;
  readonly stdout: string;
  /** Both stdout and stderr. */
  readonly all: string;
}

export interface Guest extends AsyncDisposable {
  /** A directory of this machine that the guest sees, read-only, at /mnt. */
  readonly share: string;
  /** Runs a Bash script as the user "dev" in ~/work, with `faultline` in its PATH. The output also goes to commands.log. */
  run(script: string): Promise<GuestResult>;
  /** Like `run`, but throws if a command fails. Returns stdout. */
  check(script: string): Promise<string>;
}

/** For each test and hook. Emulation is about 30 times slower than the machine, which may also be busy. */
export const guestTimeoutMs = 3_600_000;

const guests = process.env['FAULTLINE_GUESTS'];
const guestScript = (name: string) => scriptPath(`../harness/cli/end-to-end/testdata/guest/${name}`);

/** A `describe` that is skipped unless FAULTLINE_GUESTS is set. */
export function describeGuest(title: string, body: () => void): void {
  if (guests) return void describe(title, { timeout: guestTimeoutMs }, body);
  const reason = 'set FAULTLINE_GUESTS to a directory for its disk image';
  if (process.env['FAULTLINE_LONG'] !== undefined)
    process.stderr.write(`\nNOT TESTED: ${title}: ${reason}\n\n`);
  describe.skip(title, () => it(reason, () => undefined));
}

/** Builds and boots the guest, unless that was done before. A guest that was already running is left running. */
export async function startGuest(architecture: Architecture): Promise<Guest> {
  const directory = resolve(guests ?? '', architecture);
  await execa(guestScript('build.sh'), [directory, architecture]);
  const pid = () => readFile(join(directory, 'pid'), 'utf8').then((text) => text.trim());
  const wasRunning = await pid()
    .then((id) => readFile(`/proc/${id}/cmdline`, 'utf8'))
    .then((command) => command.includes(directory))
    .catch(() => false);
  if (!wasRunning) await execa(guestScript('boot.sh'), [directory]);

  const log = join(directory, 'commands.log');
  const run = async (script: string): Promise<GuestResult> => {
    await appendFile(log, `\n$ ${script}\n`);
    const output = ['pipe', { file: log, append: true }] as const;
    return execa(guestScript('ssh.sh'), [directory, `${preamble}\n${script}`], {
      stdio: ['ignore', output, output],
      all: true,
      reject: false,
    });
  };
  const guest: Guest = {
    share: join(directory, 'share'),
    run,
    async check(script) {
      const { exitCode, stdout, all } = await run(`set -e\n${script}`);
      if (exitCode !== 0) throw new Error(`exit code ${exitCode} in the guest:\n${script}\n${all}`);
      return stdout;
    },
    async [Symbol.asyncDispose]() {
      await run('sync');
      if (!wasRunning) process.kill(Number(await pid()));
    },
  };
  await installPackage(guest).catch(async (error: unknown) => {
    await guest[Symbol.asyncDispose]();
    throw error;
  });
  return guest;
}

const preamble = `export NO_COLOR=1 PATH=~/project/node_modules/.bin:$PATH
mkdir -p ~/work && cd ~/work`;

/** The guest has no network, so npm runs here. Does nothing if the guest has this build. */
async function installPackage(guest: Guest): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-guest-'));
  try {
    await guest.check('rm -rf ~/work');
    const npm = execa({
      cwd: scriptPath('..'),
      env: { NODE_EXTRA_CA_CERTS: process.env['FAULTLINE_TEST_CA_CERTS'] },
    });
    const quiet = ['--ignore-scripts', '--silent'];
    const { stdout } = await npm('npm', ['pack', ...quiet, '--pack-destination', directory]);
    const tarball = join(directory, stdout);
    const digest = createHash('sha256')
      .update(await readFile(tarball))
      .digest('hex');
    if ((await guest.run('cat ~/project/digest')).stdout === digest) return;
    const project = join(directory, 'project');
    await mkdir(project);
    await npm('npm', ['install', ...quiet, '--prefer-offline', '--no-audit', '--prefix', project, tarball]);
    await execa('tar', ['-cf', join(guest.share, 'project.tar'), '-C', directory, 'project']);
    await guest.check(`rm -rf ~/project; tar -xmf /mnt/project.tar -C ~; echo ${digest} >~/project/digest`);
  } finally {
    await rm(directory, { recursive: true });
  }
}
