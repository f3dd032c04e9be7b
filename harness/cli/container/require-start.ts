// A short run that shows whether a store works in the container. Otherwise a campaign would report its failure there as a crash.

import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readdirSync, readSync, rmSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { PassThrough } from 'node:stream';
import { text as textOf } from 'node:stream/consumers';
import type { Engine } from '../../../docker/engine/engine.ts';
import { type ContainedCommand, runContained } from '../../../docker/self/simulator-container.ts';
import { shortened, singleLine } from '../../../reports/text/safe-text.ts';
import { servedWorkloads } from '../../campaigns/gate/plan-tests.ts';
import { printedResults } from '../../campaigns/runner/printed-results.ts';
import { defined } from '../../core/defined.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { rememberStart, wasStartedHere } from '../../core/started-here.ts';
import { toArgv } from '../../plan/flags/config-command.ts';
import { RanElsewhere } from './ran-elsewhere.ts';
import type { SimulatedStore } from './simulate-somewhere.ts';

const size = {
  timeLimitMs: 200,
  rate: 10,
  seed: 1,
  finalTimeoutMs: 200,
  recoveryTimeoutMs: 200,
  quietTimeMs: 0,
};
const maxReasonLength = 600;
/** The first bytes of a 64-bit and of a universal Mach-O file. */
const macMagic = ['cffaedfe', 'cafebabe'];

const advice =
  'If it starts on this machine, build it and its native modules for Linux, as with GOOS=linux, or name its Debian packages in the adapter\'s "packages", or give the adapter a "dockerfile" that installs them';

/** `problems` are those of its packages. A failed run stays in the directory `state`. Throws EnvironmentError, and RanElsewhere after a signal. */
export async function requireStart(
  engine: Engine,
  command: Omit<ContainedCommand, 'stdout' | 'stderr'>,
  { system, ...start }: SimulatedStore,
  { problems, state }: { readonly problems: readonly string[]; readonly state: string },
): Promise<void> {
  if (system === undefined) return;
  const started = ['start in a container', command.image, resolve(system), ...fileVersionsBeside(system)];
  if (problems.length === 0 && wasStartedHere(started)) return;
  const axes = { env: ['sim'], system: [system], nemesis: ['none'] };
  const flags = defined({ nodes: start.nodes?.toString() });
  const [workload = ''] = await servedWorkloads({ workloads: undefined, axes, seeds: [1], flags });
  const test = toArgv({ ...start, workload, system, environment: 'sim', nemesis: ['none'], ...size });
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const reading = Promise.all([textOf(stdout), textOf(stderr)]);
  const out = join(state, `start-${randomUUID().slice(0, 8)}`);
  const argv = [...command.argv, ...test, '--json', '--out', out];
  const exitCode = await runContained(engine, { ...command, argv, stdout, stderr });
  stdout.end();
  stderr.end();
  if (exitCode > 128 && exitCode < 160) throw new RanElsewhere(exitCode);
  const [output, errors] = await reading;
  const results = printedResults(output);
  const hasPassed = exitCode === exitCodes.valid || exitCode === exitCodes.unknown;
  const paths = hasPassed ? [] : new Set(`${output} ${errors}`.match(/\/[^\s'":,()\\]+/g));
  const macFile = [...paths].find(isMacProgram);
  // The command itself will show a bug in the adapter, or in a store that has started, unless a missing build may be the cause.
  const mayRun =
    hasPassed ||
    (problems.length === 0 &&
      (exitCode === exitCodes.violation ||
        exitCode === exitCodes.usage ||
        (results?.operations.total ?? 0) > 0));
  if (mayRun && macFile === undefined) {
    if (hasPassed) rememberStart(started);
    return rmSync(out, { recursive: true, force: true });
  }
  const reason =
    results?.problems[0]?.message ?? results?.reason ?? errors.trimEnd().split('\n').at(-1) ?? '';
  throw new EnvironmentError(
    [
      `${system} does not start there (${shortened(singleLine(reason), maxReasonLength)})`,
      ...(macFile === undefined ? [] : [`${macFile} is built for macOS`]),
      ...problems,
      advice,
      ...(results === undefined ? [] : [`The run is in ${results.directory}`]),
    ].join('. '),
  );
}

function isMacProgram(path: string): boolean {
  try {
    if (!statSync(path).isFile() || path.endsWith('.class')) return false;
    const [file, start] = [openSync(path, 'r'), Buffer.alloc(4)];
    readSync(file, start);
    closeSync(file);
    return macMagic.includes(start.toString('hex'));
  } catch {
    return false;
  }
}

/** They change when the store is rebuilt, or its dependencies are installed again. */
function fileVersionsBeside(adapter: string): readonly string[] {
  const directory = dirname(adapter);
  return readdirSync(directory)
    .filter((name) => !/^(?:\.|faultline-)/.test(name))
    .map((name) => `${name} ${statSync(join(directory, name), { throwIfNoEntry: false })?.mtimeMs}`);
}
