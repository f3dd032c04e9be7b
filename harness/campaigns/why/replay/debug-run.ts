// `faultline replay --debug`: saves a core file of a simulated node at one moment, and opens it in a debugger or prints its stacks.

import { rename, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { momentText } from '../../../../checkers/time-text.ts';
import { frameText } from '../../../../reports/model/cause/evidence-lines.ts';
import { safeLine } from '../../../../reports/text/safe-text.ts';
import type { TestPlan } from '../../../controller/state/test-plan.ts';
import { EnvironmentError, UsageError } from '../../../core/errors.ts';
import { exitCodes } from '../../../core/exit-codes.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { createSeriesDirectory } from '../../../run-directory/series-directory.ts';
import { onInterrupt } from '../../../terminal/interrupt.ts';
import { readCheckedRun } from '../../runner/read-checked-run.ts';
import { Inspector } from '../inspection/inspector.ts';
import { copyName, coreName, hasCopy, type Journal, type Program } from '../inspection/journal.ts';
import { gdbSettings, symbolCommands } from '../stacks/gdb.ts';
import { resolveStacks, symbolsFor, withSources } from '../stacks/resolve-stacks.ts';
import { parseMoment } from './debug-moment.ts';

const say = (text: string): void => void process.stdout.write(`${safeLine(text)}\n`);

const coreFile = 'core';

type Command = readonly [file: string, ...args: string[]];

interface Session {
  readonly recorded: string;
  readonly plan: TestPlan;
  /** The value of `--debug`. */
  readonly wanted: string;
  readonly out: string;
}

interface SavedCore {
  readonly path: string;
  readonly isIdentical: boolean;
  readonly stacks: readonly string[];
  readonly debuggers: readonly Command[];
}

export async function debugRun(session: Session): Promise<number> {
  const core = await saveCore(session);
  if (core === undefined) return exitCodes.interrupted;
  const isOpened = process.stdin.isTTY && process.stdout.isTTY && (await openFirst(core.debuggers));
  if (!isOpened) process.stdout.write(`${core.stacks.join('\n')}\n\n`);
  say(`Core: ${core.path}`);
  for (const command of core.debuggers) say(`Open: ${shellWords(command)}`);
  return core.isIdentical ? exitCodes.valid : exitCodes.unknown;
}

/** Undefined after Ctrl-C. */
async function saveCore({ recorded, plan, wanted, out }: Session): Promise<SavedCore | undefined> {
  const given = parseMoment(wanted, await readCheckedRun(recorded));
  const directory = await createSeriesDirectory(out, 'debug', new Date());
  using interruption = onInterrupt(say, () => {}, 'stopping the simulation');
  const { signal } = interruption;
  await using inspector = new Inspector({
    directory: recorded,
    plan: plan.summary,
    signal,
    parent: directory,
  });
  const differs = `differs from the recorded run; "faultline replay ${recorded}" tells what has changed`;
  const search = typeof given === 'function' ? await inspector.replay({}) : undefined;
  if (search?.isIdentical === false) throw new UsageError(`--debug ${wanted}: the replay ${differs}`);
  const moment = typeof given === 'function' ? search && given(search.journal) : given;
  const replay = moment && (await inspector.replay({ core: moment, since: Infinity }));
  if (signal.aborted) return undefined;
  if (moment === undefined || replay === undefined)
    throw new EnvironmentError('the replay was cut short; run it without --debug for the reason');
  const { isIdentical } = replay;
  const journal = withLastCore(replay.journal);
  if (!isIdentical) say(`The replay ${differs}.`);
  const program = journal.programs.find(({ number }) => number === journal.captures[0]?.program);
  if (program === undefined)
    throw new UsageError(`--debug ${wanted}: no process runs on ${moment.node} at that time`);
  if (!hasCopy(program))
    throw new EnvironmentError(`${program.path} cannot be read, and a debugger needs it`);
  say(
    `${basename(program.path)} on ${moment.node} at ${momentText(moment.time, 6)}${moment.text ? `: ${moment.text}` : ''}.`,
  );
  const stacks = await stackLines(journal);
  return {
    path: join(directory, coreFile),
    isIdentical,
    stacks,
    debuggers: await keepCore(journal, program, directory),
  };
}

function withLastCore(journal: Journal): Journal {
  const isLast = ({ capture }: { readonly capture: number }): boolean =>
    capture === journal.captures.at(-1)?.capture;
  return { ...journal, captures: journal.captures.filter(isLast), mappings: journal.mappings.filter(isLast) };
}

async function stackLines(journal: Journal): Promise<readonly string[]> {
  const { stacks, gaps } = await resolveStacks(await symbolsFor(journal.captures, journal), journal);
  const threads = journal.captures.flatMap((thread, index) => {
    const frames = withSources(stacks.get(thread) ?? [], thread, journal);
    return frames.length === 0
      ? []
      : ['', `Thread ${index + 1}:`, ...frames.map((frame) => `  ${frameText(frame)}`)];
  });
  return [...threads, ...gaps.flatMap((gap) => ['', safeLine(gap)])];
}

/** Moves the core file and its executables into the directory. Returns the commands that open it, the best first. */
async function keepCore(journal: Journal, program: Program, directory: string): Promise<readonly Command[]> {
  const executable = copyName(program.file);
  await rename(
    join(journal.directory, coreName(journal.captures[0]?.capture ?? 0)),
    join(directory, coreFile),
  );
  const copies = [program, ...journal.mappings].filter(hasCopy).map(({ file }) => copyName(file));
  for (const file of new Set(copies)) await rename(join(journal.directory, file), join(directory, file));
  const script = [
    ...gdbSettings,
    `file ${executable}`,
    `core-file ${coreFile}`,
    ...symbolCommands(program, journal.mappings),
    'backtrace',
  ];
  await writeFile(join(directory, 'gdbinit'), `${script.join('\n')}\n`);
  const gdb: Command = ['gdb', '-q', '-cd', directory, '-x', 'gdbinit'];
  return program.isGo
    ? [['dlv', 'core', join(directory, executable), join(directory, coreFile)], gdb]
    : [gdb];
}

/** Resolves to false if none of the debuggers is installed. */
async function openFirst(debuggers: readonly Command[]): Promise<boolean> {
  // Ctrl-C is for the debugger.
  const ignore = (): void => {};
  process.on('SIGINT', ignore);
  try {
    for (const [file, ...args] of debuggers)
      if ((await execa(file, args, { stdio: 'inherit', reject: false })).code !== 'ENOENT') return true;
    return false;
  } finally {
    process.off('SIGINT', ignore);
  }
}
