// Lints the files that have changed in the working tree, and runs the tests that they can reach.
//
//   --since REVISION  compares with this revision instead of HEAD
//   --slow            also runs the slow, end-to-end and release tests
//   --list            prints the test files instead of running anything

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { root } from './project.mjs';
import { reachedTests } from './reached-tests.mjs';

const { values } = parseArgs({
  options: {
    since: { type: 'string', default: 'HEAD' },
    slow: { type: 'boolean' },
    list: { type: 'boolean' },
  },
});
process.chdir(root);

function gitPaths(command, ...args) {
  const output = execFileSync('git', [command, '-z', ...args], { encoding: 'utf8', maxBuffer: Infinity });
  return output.split('\0').filter((path) => path !== '');
}

/** A failure does not stop the later steps. */
function run(command, ...args) {
  const { status } = spawnSync(command, args, { stdio: 'inherit' });
  if (status !== 0) process.exitCode = status ?? 1;
}

const changed = [
  ...gitPaths('diff', '--name-only', '--no-renames', values.since, '--'),
  ...gitPaths('ls-files', '--others', '--exclude-standard'),
];
const reached = reachedTests({
  changed,
  files: [...new Set([...gitPaths('ls-files'), ...changed])],
  read: (file) => (existsSync(file) ? readFileSync(file, 'utf8') : ''),
}).filter((file) => existsSync(file));
const selected = reached.filter((file) => values.slow || !/\.(?:slow|e2e|release)\.test\.ts$/.test(file));

process.stderr.write(
  `Changed files since ${values.since}: ${changed.length}. Selected test files: ${selected.length}.\n`,
);
if (selected.length < reached.length)
  process.stderr.write(
    `Left out: ${reached.length - selected.length} slow, end-to-end and release files. Add \`-- --slow\` to run them.\n`,
  );

if (values.list) {
  for (const file of selected) process.stdout.write(`${file}\n`);
} else {
  const sources = changed.filter((file) => /\.[cm]?[jt]s$/.test(file) && existsSync(file));
  // The linter ignores some files, such as test data.
  if (sources.length > 0)
    run('npm', 'run', '--silent', 'lint', '--', '--no-error-on-unmatched-pattern', ...sources);
  if (values.slow) run(process.execPath, '.ci/build.mjs', '--types');
  const projects = values.slow ? [] : ['--project', 'fast', '--project', 'mocking'];
  if (selected.length > 0)
    run(process.execPath, 'node_modules/vitest/vitest.mjs', 'run', ...projects, ...selected);
}
