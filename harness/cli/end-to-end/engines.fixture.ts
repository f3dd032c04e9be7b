// Finds what the long tests on Podman and Kubernetes need. `.ci/run` installs it if FAULTLINE_LONG is set.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { scriptPath } from '../../core/process/script-path.ts';

export function engineScript(name: string): string {
  return scriptPath(`../harness/cli/end-to-end/testdata/engines/${name}`);
}

/** The conda environment with this tool. Undefined if long tests are off, or, with a notice, if they cannot run here. In CI, that throws. */
export function longTestTool(name: 'podman' | 'kubernetes'): string | undefined {
  if (process.env['FAULTLINE_LONG'] === undefined) return undefined;
  const prefix = join(process.env['FAULTLINE_TEST_TOOLS'] ?? '', name);
  const missing = [
    process.getuid?.() !== 0 && 'root',
    existsSync('/sys/fs/cgroup/cgroup.controllers') && 'cgroup v1',
    !existsSync(join(prefix, 'bin')) && `a conda environment in $FAULTLINE_TEST_TOOLS/${name}`,
  ].filter(Boolean);
  if (missing.length === 0) return prefix;
  const problem = `${name}: it needs ${missing.join(' and ')}`;
  // A release must not pass without these tests. GitHub's runners have only cgroup v2.
  if (process.env['CI'] !== undefined && process.env['GITHUB_ACTIONS'] === undefined)
    throw new Error(`cannot test ${problem}`);
  process.stderr.write(`\nNOT TESTED: ${problem}\n\n`);
  return undefined;
}
