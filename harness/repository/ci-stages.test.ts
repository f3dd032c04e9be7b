// How `.ci/run` selects, runs and reports its stages, with stages that only print their arguments.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { needsLinux } from '../core/needs-linux.fixture.ts';
import { root } from './documents.fixture.ts';

const script = `#!/usr/bin/env bash
set -uo pipefail
source '${join(root, '.ci/stages.sh')}'
stages=(tools lint unit-tests stopped last rare)
release_stages=(rare)
needs() { if [ "$1" = last ]; then echo tools; fi; }
clean_up() { echo 'ran clean_up'; }
stage_tools() { echo 'ran tools'; share TOOL 'a b'; }
stage_lint() { echo 'ran lint'; false; echo 'ran past an error'; }
stage_unit_tests() { echo ran unit-tests "$@"; printf 'a.ts\\nb.ts\\n' >"$FAILED_FILES"; false; }
stage_stopped() { if [ -n "\${STOP-}" ]; then kill -TERM $$; fi; }
stage_last() { echo ran last "$TOOL" "$@"; }
stage_rare() { echo 'ran rare'; }
run_stages "$@"
`;

let directory: string;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-stages-'));
  await writeFile(join(directory, 'run'), script, { mode: 0o755 });
});

afterAll(() => rm(directory, { recursive: true, force: true }));

async function run(args: readonly string[], env = {}) {
  const { exitCode, stdout, stderr } = await execa('./run', args, { cwd: directory, env, reject: false });
  const lines = stdout.split('\n');
  const ran = lines.filter((line) => line.startsWith('ran ')).map((line) => line.slice('ran '.length));
  return { exitCode, stdout, stderr, ran, lastLine: lines.at(-1) };
}

describe('the stages of CI', () => {
  beforeEach((context) => needsLinux(context, 'Bash 4 or newer'));

  it('run without arguments, except for the release stages, and the last line repeats the failures', async () => {
    const { exitCode, stdout, ran, lastLine } = await run([]);
    expect(ran).toEqual(['tools', 'lint', 'unit-tests', 'last a b', 'clean_up']);
    expect(stdout).toMatch(/^tools( +\d+:\d\d){2} CPU {2}passed\nlint( +\d+:\d\d){2} CPU {2}FAILED$/m);
    expect(lastLine).toBe('./run lint unit-tests:a.ts unit-tests:b.ts');
    expect(exitCode).toBe(1);
  });

  it('include the release stages with --all, or by name', async () => {
    expect((await run(['--all'])).ran).toEqual([
      'tools',
      'lint',
      'unit-tests',
      'last a b',
      'rare',
      'clean_up',
    ]);
    expect((await run(['rare'])).ran).toEqual(['rare', 'clean_up']);
  });

  it('are selected by name and by file, and keep their order', async () => {
    const { ran } = await run(['unit-tests:a.ts', 'unit-tests:b.ts', 'lint']);
    expect(ran).toEqual(['lint', 'unit-tests a.ts b.ts', 'clean_up']);
  });

  it('bring the stages that they need, and run whole if they are also named alone', async () => {
    const { exitCode, ran, lastLine } = await run(['last:a.ts', 'last']);
    expect(ran).toEqual(['tools', 'last a b', 'clean_up']);
    expect(lastLine).toMatch(/^total( +\d+:\d\d){2} CPU$/);
    expect(exitCode).toBe(0);
  });

  it('are repeated if a signal kept them from finishing', async () => {
    const { exitCode, ran, lastLine } = await run(['lint', 'stopped', 'last:a.ts'], { STOP: '1' });
    expect(ran).toEqual(['tools', 'lint', 'clean_up']);
    expect(lastLine).toBe('./run lint stopped last:a.ts');
    expect(exitCode).toBe(143);
  });

  it('do not start if a name is unknown', async () => {
    const { exitCode, stderr, ran } = await run(['lint', 'lnit']);
    expect(stderr).toBe(
      'ci: unknown stage "lnit"; give --all alone, or some of tools lint unit-tests stopped last rare',
    );
    expect([exitCode, ran]).toEqual([2, []]);
  });
});
