// Versions and machine of a run, for repeating it; nothing secret.

import { cpus, release, totalmem, type } from 'node:os';
import { version } from '../core/version.ts';

/** Appended to the commit hash if the working tree is dirty. */
export const withChanges = ' with uncommitted changes';

/** Versions by name; commit details only if the working directory is a git checkout. */
export async function provenance(): Promise<Record<string, string>> {
  return {
    faultline: version(),
    node: process.version,
    system: `${type()} ${release()}`,
    cpus: `${cpus().length} × ${cpus()[0]?.model.trim() ?? 'unknown'}`,
    memory: `${Math.round(totalmem() / 2 ** 30)} GiB`,
    ...(await gitCommit()),
  };
}

export async function gitCommit(): Promise<Record<string, string>> {
  // Loaded lazily, because a command that only checks a file does not need it.
  const { execa } = await import('execa');
  const git = (...args: string[]) => execa('git', args, { reject: false, timeout: 10_000 });
  const head = await git('log', '-1', '--no-show-signature', '--abbrev=12', '--format=%h%n%cI%n%s');
  if (head.exitCode !== 0) return {};
  const [commit = '', date = '', subject = ''] = head.stdout.split('\n');
  const status = await git('status', '--porcelain', '--untracked-files=no');
  // The commit alone would claim that nothing was changed.
  if (status.exitCode !== 0) return {};
  return {
    commit: status.stdout === '' ? commit : `${commit}${withChanges}`,
    'commit date': date,
    'commit subject': subject,
  };
}
