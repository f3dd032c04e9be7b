// The built simulator of machines, for tests.

import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { execaSync } from 'execa';

export const built = fileURLToPath(
  new URL('../../../../dist/harness/environments/machines', import.meta.url),
);
export const simulator = `${built}/faultline-machines`;

/** Says why not, and throws in CI. */
export function canSimulate(): boolean {
  const problem = findProblem();
  if (problem === '') return true;
  if (process.env['CI'] === 'true') throw new Error(`CI must be able to simulate machines: ${problem}`);
  process.stderr.write(`skipped: ${problem}\n`);
  return false;
}

function findProblem(): string {
  if (process.platform !== 'linux' || process.arch !== 'x64')
    return 'only Linux on x86-64 can simulate machines';
  if (!existsSync(simulator)) return 'faultline-machines is not built: install gcc, then run `npm run build`';
  return execaSync(simulator, ['--check'], { reject: false }).stderr;
}
