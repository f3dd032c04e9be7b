// Checks GitHub Actions workflows with actionlint.

import { execa } from 'execa';

/** Without actionlint its tests are skipped, except in CI, where they fail. */
export const canLintWorkflows =
  process.env['CI'] !== undefined || !(await execa('actionlint', ['-version'], { reject: false })).failed;

if (!canLintWorkflows) process.stderr.write('skipped: checking workflows needs actionlint on the PATH\n');

/** One line for each problem in the workflow files, which are relative to `directory`. Throws if actionlint cannot run. */
export async function lintWorkflows(directory: string, files: readonly string[]): Promise<readonly string[]> {
  // Whether shellcheck and pyflakes are installed must not change the result.
  const flags = ['-oneline', '-no-color', '-shellcheck=', '-pyflakes='];
  const result = await execa('actionlint', [...flags, ...files], { cwd: directory, reject: false });
  if (result.exitCode !== 0 && result.exitCode !== 1) throw new Error(result.message);
  return result.stdout.split('\n').filter((line) => line !== '');
}
