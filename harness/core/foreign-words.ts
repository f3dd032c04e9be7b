// The commands, flags and values that users of Jepsen, Vitest, Jest, fast-check, Playwright, k6 and `go test` type.

/** Each of Faultline's names, with what other tools call it. A word under several names gets the first that is allowed. */
export const synonyms: Readonly<Record<string, readonly string[]>> = {
  test: ['run'],
  check: ['analyze'],
  gate: ['test-all'],
  init: ['new', 'create'],
  list: ['ls'],
  merge: ['merge-reports'],
  open: ['show', 'show-report', 'view'],
  why: ['minimize', 'shrink'],
  start: ['restart'],

  '--fail-fast': ['--bail', '--failfast', '--max-failures', '-x'],
  '--until-failure': ['--bail', '--failfast', '--fail-fast', '--max-failures', '-x'],
  '--repeat': ['--count', '--repeat-each', '--test-count'],
  '--time-limit': ['--duration', '--time', '--for'],
  '--for': ['--duration', '--time', '--time-limit', '--fuzztime'],
  '--time-budget': ['--budget', '--time-limit'],
  '--jobs': ['--workers', '--max-workers', '--parallel'],
  '--concurrency': ['--vus', '--clients'],
  '--rate': ['--rps'],
  '--nodes': ['--node-count'],
  '--nemesis': ['--fault'],
  '--env': ['--environment'],
  '--out': ['--dir', '--directory', '--folder', '--store', '--output', '--output-dir', '--outputdir', '-o'],
  '--keep': ['--leave-db-running'],
  '--dry-run': ['--list', '--list-tests'],
  '--consistency': ['--consistency-models', '--isolation'],
  '--verbose': ['-v'],

  clock: ['clock-skew'],
  kill: ['crash'],
  kubernetes: ['k8s'],
  sim: ['simulator', 'simulation'],
};

/** The commands that do what other tools have a flag for. */
export const flagsForCommands: Readonly<Record<string, readonly string[]>> = {
  why: ['--minimize', '--shrink'],
};

/** Words of other tools that are spelled almost like an unrelated name of Faultline's. */
export const lookalikes: readonly string[] = [
  '--all',
  '--no-deps',
  '--progress',
  '--race',
  'inspect',
  'lint',
];
