// `npm run bench:keep -- [--faultline BINARY] [--runs DIR] [--set register] [--every 5] [--only NAME,NAME]`:
// how often the finding that `faultline keep` saves for an injected bug fails with fresh seeds.

import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { errorText } from '../../core/error-text.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { parseScriptFlags, reportUsageErrors, wholeFlag } from '../../core/process/script-flags.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { type InjectedBug, raftBugs, registerBugs } from './injected-bugs.ts';
import { freshSeeds, type Measurement, measureBug } from './measure-bug.ts';

/** This module runs from dist/. */
const checkout = fileURLToPath(new URL('../../../../', import.meta.url));
const minReliableFailures = 9;

const flags = {
  faultline: { type: 'string', default: join(checkout, 'dist/harness/cli/main.js') },
  runs: { type: 'string' },
  set: { type: 'string', default: 'register' },
  every: { type: 'string', default: '1' },
  only: { type: 'string' },
} as const;

const print = (text: string): void => void process.stdout.write(`${text}\n`);

function chooseBugs(set: string, every: number, only: string | undefined): readonly InjectedBug[] {
  const sets = new Map([
    ['register', registerBugs()],
    ['raft', raftBugs(join(checkout, 'harness/bench/raft-rules/testdata'))],
  ]);
  const all = sets.get(set);
  if (all === undefined) throw unknownName('--set', set, [...sets.keys()]);
  if (only === undefined) return all.filter((_, index) => index % every === 0);
  const names = all.map(({ name }) => name);
  return only.split(',').map((name) => {
    const named = all[names.indexOf(name)];
    if (named === undefined) throw unknownName('--only', name, names);
    return named;
  });
}

function rowOf(measurement: Measurement): string {
  if (measurement.form === 'not found') return measurement.form;
  const kept = `${measurement.form.padEnd(10)}${`${Math.round(measurement.keepMs / 1_000)} s`.padStart(6)}`;
  if (measurement.form === 'nothing') return kept;
  const { failures, fixedVerdicts } = measurement;
  return `${kept}${`${failures} of ${freshSeeds}`.padStart(10)}  ${fixedVerdicts.join(', ')}`;
}

function summaryOf(measurements: readonly Measurement[]): string {
  const found = measurements.filter(({ form }) => form !== 'not found');
  const kept = found.filter((each) => 'failures' in each);
  const reliable = kept.filter(({ failures }) => failures >= minReliableFailures);
  const passing = kept.filter(({ fixedVerdicts }) => fixedVerdicts.every((verdict) => verdict === 'valid'));
  return `found: ${found.length}, kept: ${kept.length}, failing with at least ${minReliableFailures} of ${freshSeeds} seeds: ${reliable.length}, valid once fixed: ${passing.length}`;
}

await reportUsageErrors(async () => {
  const { faultline, runs, set, every, only } = parseScriptFlags(process.argv.slice(2), flags);
  const bugs = chooseBugs(set, wholeFlag('every', every), only);
  const root = resolve(runs ?? (await mkdtemp(join(tmpdir(), 'faultline-kept-findings-'))));
  const measurements: Measurement[] = [];
  print(`${'bug'.padEnd(30)}${'kept'.padEnd(12)}keep  failures  fixed store`);
  for (const bug of bugs) {
    try {
      const measurement = await measureBug(bug, resolve(faultline), join(root, set, bug.name));
      measurements.push(measurement);
      print(`${bug.name.padEnd(30)}${rowOf(measurement)}`);
    } catch (error) {
      print(`${bug.name.padEnd(30)}not run: ${errorText(error)}`);
      process.exitCode = exitCodes.harnessFailure;
    }
  }
  print(`${summaryOf(measurements)}\nRuns: ${root}`);
});
