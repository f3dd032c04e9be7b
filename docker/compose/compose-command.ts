// Runs the user's own Docker Compose, so that files, variables and project names are resolved as usual.

import { execa } from 'execa';

const commands = [['docker', 'compose'], ['docker-compose']] as const;
const timeoutMs = 60_000;

export interface ComposeResult {
  /** `docker compose` or `docker-compose`. */
  readonly command: string;
  readonly version: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly failed: boolean;
}

/** Undefined if Compose is not installed. */
export async function runCompose(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<ComposeResult | undefined> {
  for (const [file, ...first] of commands) {
    const run = (...argv: readonly string[]) =>
      execa(file, [...first, ...argv], { env, reject: false, timeout: timeoutMs });
    const version = await run('version', '--short');
    if (version.failed) continue;
    const { stdout, stderr, failed, shortMessage = '' } = await run(...args);
    const command = [file, ...first].join(' ');
    return { command, version: version.stdout.trim(), stdout, stderr: stderr || shortMessage, failed };
  }
  return undefined;
}
