// Tests that need Docker Compose 2 or newer. Without it they are skipped with a message; in CI they fail.

import { runCompose } from './compose-command.ts';

/** Says so if the tests with this title cannot run. */
export async function lacksCompose(title: string): Promise<boolean> {
  const { version = '1.' } = (await runCompose(['version'])) ?? {};
  if (!/^v?1\./.test(version)) return false;
  if (process.env['CI'] === 'true')
    throw new Error(`${title} must be tested in CI, but Docker Compose 2 is not installed`);
  process.stderr.write(`\nNOT TESTED: ${title}: Docker Compose 2 is not installed; .ci/run installs it\n\n`);
  return true;
}
