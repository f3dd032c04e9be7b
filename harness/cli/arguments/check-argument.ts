// Checks a path from the command line with the given flags.

import { type Json, maxNesting } from '../../../checkers/json.ts';
import { bare, findJsonError, quoted } from '../../../checkers/json-errors.ts';
import { MAX_THREADS } from '../../../checkers/linearizability/threads/thread-pool.ts';
import { everyAlgorithm } from '../../../checkers/objects/registry.ts';
import { parseAnswers } from '../../../checkers/readings/parse-answers.ts';
import { type Answers, assumeWords } from '../../../checkers/readings/questions.ts';
import type { HistoryChecker, LinearizableChecker, TransactionChecker } from '../../../checkers/registry.ts';
import { singleLine } from '../../../reports/text/safe-text.ts';
import type { CheckFileOptions, OnOrder } from '../../check/check-file-options.ts';
import { checkRecording } from '../../check/check-recording.ts';
import { hasVersions, requestedModel, startOf } from '../../check/requested-model.ts';
import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { requireLevel } from '../../plan/checks/require-level.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { separated } from '../../plan/flags/flag-values.ts';
import { inputName } from '../../plan/flags/input-name.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import type { CheckerFlags } from './checker-flags.ts';

/** Throws UsageError and HistoryFileError. */
export async function checkArgument(path: string, flags: CheckerFlags): Promise<TestRun> {
  return checkWithProgress(path, await checkOptionsOf(flags));
}

/** Shows what is checked, and for how long. */
export async function checkWithProgress(
  path: string,
  options: CheckFileOptions,
  orders?: OnOrder,
): Promise<TestRun> {
  using status = new StatusLine();
  const begun = performance.now();
  const show = () => {
    const seconds = Math.floor((performance.now() - begun) / 1000);
    status.wait(`checking ${inputName(path)} …${seconds === 0 ? '' : ` ${seconds} s`}`);
  };
  show();
  return await checkRecording(path, options, {
    // The search polls this. It leaves no time for timers.
    interrupted() {
      show();
      return false;
    },
    note: (text, line) =>
      status.print(singleLine(`${inputName(path)}${line === undefined ? '' : `:${line}`}: ${text}`)),
    orders,
  });
}

/** Throws UsageError for errors that can be found before reading the history. */
export async function checkOptionsOf(args: CheckerFlags): Promise<CheckFileOptions> {
  if (args.checker !== undefined) {
    const { importChecker } = await import('../../plan/user-files/custom-checker.ts');
    await importChecker({ checker: 'custom', file: args.checker });
  }
  const budgets = budgetsOf(args);
  const initial = args.initial === undefined ? undefined : initialOf(args.initial);
  // The model of a key-value store covers lists and watches too, so it is the checker of the workload.
  const isKv = args.model === 'kv';
  const workload = isKv ? 'kv' : args.workload;
  // A level replaces the workload's checker, and has its own kinds of findings.
  const replacesChecker = (args.consistency ?? 'linearizable') !== 'linearizable';
  const spec =
    workload === undefined ? undefined : await specOf(workload, replacesChecker ? undefined : args.allow);
  const model =
    (isKv ? undefined : args.model) ?? (spec?.checker === 'linearizable' ? spec.model : undefined);
  const entry = model === undefined ? undefined : await requestedModel(model);
  if (entry !== undefined) startOf(entry, initial);
  if (args.versioned !== undefined && (entry === undefined || !hasVersions(entry)))
    throw new UsageError('--versioned needs --model versioned-register or revision-register');
  if (args.algorithm !== undefined && !everyAlgorithm().includes(args.algorithm))
    throw unknownName('--algorithm', args.algorithm, everyAlgorithm());
  const assume = args.assume === undefined ? undefined : answersOf(args.assume);
  if (initial !== undefined && assume?.initialValue === false)
    throw new UsageError('--initial and --assume starts-empty contradict each other; choose one');
  const required = requiredChecker(model === undefined ? spec : { checker: 'linearizable', model }, args);
  const checkedBy = required ?? spec;
  const isAllowInSpec = required === undefined && spec !== undefined && !isGeneral(spec);
  return defined({
    model: required === undefined ? model : undefined,
    spec: checkedBy === undefined || isGeneral(checkedBy) ? undefined : checkedBy,
    transactions: spec?.checker === 'transactions' || undefined,
    checker: args.checker,
    consistency: required === undefined ? args.consistency : undefined,
    initial,
    nilReads: args['nil-reads'],
    algorithm: args.algorithm,
    threads: args.threads === undefined ? undefined : threadsOf(args.threads),
    allow: args.allow === undefined || isAllowInSpec ? undefined : separated(args.allow),
    assume,
    map: args.map,
    read: defined({ format: args.format, keyed: args.keyed, versioned: args.versioned }),
    ...budgets,
  });
}

/** The checker of `--consistency`, if the flags say which objects the history has. Throws UsageError. */
function requiredChecker(
  spec: HistoryChecker | undefined,
  { consistency }: CheckerFlags,
): HistoryChecker | undefined {
  if (consistency === undefined || spec === undefined || spec.checker === 'transactions') return undefined;
  const required = requireLevel(spec, consistency);
  return required === spec ? undefined : required;
}

async function specOf(workload: string, allow: string | undefined): Promise<HistoryChecker> {
  const { workloadSpec } = await import('../../plan/checks/workload-spec.ts');
  return workloadSpec(workload, allow);
}

/** Whether the options name it without the workload: by a model, or as transactions, which need none. */
function isGeneral(spec: HistoryChecker): spec is LinearizableChecker | TransactionChecker {
  return spec.checker === 'linearizable' || spec.checker === 'transactions';
}

function answersOf(text: string): Answers {
  return parseAnswers(splitAnswers(text), {
    unknown: (word, allowed) => unknownName('--assume', word, allowed),
    contradictory: (message) => new UsageError(`--assume: ${message}`),
  });
}

/** A comma belongs to the text of an error, unless an answer follows it, or it stands between two words of the flag's own form. */
function splitAnswers(text: string): readonly string[] {
  const answers: string[] = [];
  for (const part of text.split(',')) {
    const last = answers.at(-1) ?? '';
    const isAnswer = assumeWords(/:(.+)/.exec(part.trim())?.[1]).has(part.trim());
    const isText = /[^\p{Ll}\p{Lo}\p{N}:-]/u.test(last.trim() + part);
    if (last.includes(':') && isText && !isAnswer) answers[answers.length - 1] = `${last},${part}`;
    else answers.push(part);
  }
  return answers;
}

function threadsOf(text: string): number {
  const threads = /^\d{1,3}$/u.test(text) ? Number(text) : Infinity;
  if (threads <= MAX_THREADS) return threads;
  throw new UsageError(
    `--threads: ${quoted(text)} is not a valid thread count; allowed: 0 (none) to ${MAX_THREADS}`,
  );
}

function initialOf(text: string): NonNullable<CheckFileOptions['initial']> {
  if (text === 'unknown') return text;
  const syntaxError = findJsonError(text, maxNesting);
  if (syntaxError === undefined) return { value: JSON.parse(text) as Json };
  const found = text.trim() === '' ? 'nothing' : bare(text);
  throw new UsageError(
    `--initial: ${found} is not JSON; allowed: unknown, or a value such as 0, null or '"text"'`,
  );
}

/** Throws UsageError for invalid times and sizes. */
function budgetsOf(flags: Pick<CheckerFlags, 'time-budget' | 'memory-budget'>): {
  readonly timeMs: number;
  readonly memoryBytes: number;
} {
  const memory = flags['memory-budget'];
  if (!(memory > 0 && Number.isFinite(memory))) {
    const found = Number.isNaN(memory) ? 'not a number' : memory;
    throw new UsageError(`--memory-budget: ${found}; allowed: MiB, more than 0, such as 512`);
  }
  return { timeMs: durationMs('time-budget', flags['time-budget']), memoryBytes: memory * 1024 * 1024 };
}
