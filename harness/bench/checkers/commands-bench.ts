// Compares `faultline check` with the reference checker as whole commands: both start, read the same file and print a verdict.

import { spawnSync } from 'node:child_process';
import { createWriteStream, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { writeHistory } from '../../../checkers/formats/write-history.ts';
import { groupedDigits } from '../../../checkers/grouped-digits.ts';
import { median } from '../../../checkers/median.ts';
import type { CommandShape } from './command-shapes.ts';
import { RUNS } from './measure.ts';
import { reference } from './reference-checker.ts';

/** The command as an installed package runs it. A checkout's `main.js` would first look for changed sources. */
const faultline = fileURLToPath(new URL('../../../bundle/command-line.js', import.meta.url));
/** GNU time exits with this plus the signal, if one killed the command. */
const SIGNAL_EXIT_BASE = 128;
const REFERENCE_SECONDS = 30;

interface Usage {
  readonly verdict: string;
  readonly cpuSeconds: number;
  readonly megabytes: number;
}

export async function benchCommands(
  shapes: readonly CommandShape[],
  lengths: readonly number[],
  print: (line: string) => void,
): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-bench-'));
  try {
    for (const shape of shapes) {
      print(`commands ${shape.name}`);
      for (const operations of lengths) {
        const file = join(directory, 'history.jsonl');
        await pipeline(writeHistory(shape.history(operations), 'jsonl'), createWriteStream(file));
        print(`  ${groupedDigits(operations).padStart(9)}  ${compare(file, shape)}`);
      }
    }
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** The commands take turns, so that both meet the same load on the machine. */
function compare(file: string, { model, verdict }: CommandShape): string {
  const ours: Usage[] = [];
  const theirs: Usage[] = [];
  for (let run = 0; run < RUNS; run++) {
    ours.push(measureFaultline(file));
    if (reference === undefined || theirs.at(-1)?.verdict === 'unknown') continue;
    theirs.push(measureReference(reference, file, model));
  }
  const wrong = [...ours, ...theirs].find((each) => each.verdict !== verdict && each.verdict !== 'unknown');
  if (wrong !== undefined) throw new Error(`a history that is ${verdict} got the verdict ${wrong.verdict}`);
  if (theirs.length === 0) return describe(ours);
  const both = `${describe(ours)}; reference: ${describe(theirs)}`;
  if ([...ours, ...theirs].some((each) => each.verdict === 'unknown')) return both;
  const ratios = (measure: 'cpuSeconds' | 'megabytes'): string =>
    spread(theirs.map((other, run) => other[measure] / ours[run]![measure]));
  return `${both}; ${ratios('cpuSeconds')} Faultline's time, ${ratios('megabytes')} its memory`;
}

/** Reads the verdict from the output, because a crash has the same exit code as a violation. */
function measureFaultline(file: string): Usage {
  const { stdout, stderr, ...usage } = measureCommand(file, [process.execPath, faultline, 'check', file]);
  const [verdict] = /^(?:VALID|INVALID|UNKNOWN)/.exec(stdout) ?? [];
  if (verdict === undefined) throw new Error(`faultline check printed no verdict: ${stderr}`);
  return { ...usage, verdict: verdict.toLowerCase() };
}

/** A reference that was killed, usually for its memory, has given up. */
function measureReference(program: string, file: string, model: string): Usage {
  const command = [program, file, model, String(REFERENCE_SECONDS), '1'];
  const { status, stdout, stderr, ...usage } = measureCommand(file, command);
  if (status > SIGNAL_EXIT_BASE) return { ...usage, verdict: 'unknown' };
  if (status !== 0) throw new Error(`${program} exited with code ${status}: ${stderr}`);
  return { ...usage, verdict: (JSON.parse(stdout) as Pick<Usage, 'verdict'>).verdict };
}

function describe(runs: readonly Usage[]): string {
  const seconds = median(runs.map(({ cpuSeconds }) => cpuSeconds));
  const memory = median(runs.map(({ megabytes }) => megabytes));
  return `${runs.at(-1)?.verdict} in ${seconds.toFixed(2)} s, ${memory.toFixed(0)} MB`;
}

/** The median and the range. */
function spread(ratios: readonly number[]): string {
  return `${median(ratios).toFixed(2)}x (${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)})`;
}

/** Node.js cannot tell what a child process has used, so GNU time does. */
function measureCommand(file: string, command: readonly string[]) {
  const log = `${file}.time`;
  const { status, stdout, stderr, error } = spawnSync(
    'time',
    ['--quiet', '-f', '%U %S %M', '-o', log, ...command],
    {
      encoding: 'utf8',
    },
  );
  if (error !== undefined) throw new Error(`GNU time could not be run; install it (${error.message})`);
  const [user = NaN, system = NaN, kilobytes = NaN] = readFileSync(log, 'utf8').split(' ').map(Number);
  return { status: status ?? -1, stdout, stderr, cpuSeconds: user + system, megabytes: kilobytes / 1024 };
}
