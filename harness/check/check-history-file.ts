// Checks a history file with a model or checker, which is inferred from its calls if none is given.

import { existsSync, statSync } from 'node:fs';
import { hasFailedFinalReads } from '../../checkers/consistency/converged-objects.ts';
import {
  type LoadedHistory,
  readFileForConversion,
  readForConversion,
} from '../../checkers/formats/read-history-file.ts';
import { readTransactionLines } from '../../checkers/formats/read-transaction-lines.ts';
import { nameTransactions } from '../../checkers/formats/records/name-transactions.ts';
import type { Reading } from '../../checkers/readings/reading.ts';
import { hasBroadcasts } from '../../checkers/recorded/decide-recorded.ts';
import { withFields } from '../../checkers/recorded/recorded-calls.ts';
import type { ConsistencyChecker, ObjectChecker, ObjectCheckerName } from '../../checkers/registry.ts';
import { UsageError } from '../core/errors.ts';
import { unknownName } from '../core/unknown-name.ts';
import { allowing } from '../plan/checks/allow-findings.ts';
import { requireLevel } from '../plan/checks/require-level.ts';
import { inputName, standardStream } from '../plan/flags/input-name.ts';
import { isModelFile } from '../plan/user-files/model-path.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { checkEachText } from './check-each-text.ts';
import type { CheckFileOptions, CheckListener } from './check-file-options.ts';
import { checkRecorded } from './check-recorded.ts';
import { requestedMapper } from './requested-mapper.ts';
import { requestedModel } from './requested-model.ts';
import {
  checkersOf,
  defaultModel,
  hasTransactions,
  isKeyValueHistory,
  onlyWorkload,
} from './suggest-models.ts';

/** For larger files, reports include values only for the transactions in violations. */
const largeFileBytes = 4 * 2 ** 20;

export async function checkHistoryFile(
  path: string,
  requested: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  const { model, checker, spec } = requested;
  const isInferred = model === undefined && checker === undefined && spec === undefined;
  if (model !== undefined) await requestedModel(model);
  const streamed = isInferred ? await checkLargeTransactionFile(path, requested, listener) : undefined;
  if (streamed !== undefined) return streamed;
  const check = isInferred ? inferModelAndCheck : checkRecorded;
  const fieldOptions = { file: inputName(path), hasCustomModel: isModelFile(model ?? '') };
  const text = await readText(path, requested);
  const read = (reading: Reading): LoadedHistory => {
    const loaded = text.reread?.(reading) ?? text;
    // A custom checker sees all fields.
    return checker === undefined ? withFields(loaded, fieldOptions, reading) : loaded;
  };
  return checkEachText(path, read, requested, listener, (loaded, noting) =>
    check(path, loaded, requested, noting),
  );
}

async function readText(path: string, options: CheckFileOptions): Promise<LoadedHistory> {
  const keepsFields = isModelFile(options.model ?? '');
  const read = { ...options.read, keepsFields, map: await requestedMapper(options.map) };
  return path === standardStream
    ? readForConversion(process.stdin, inputName(path), read)
    : readFileForConversion(path, read);
}

/** Undefined for any other file, and if an option needs the whole history. */
async function checkLargeTransactionFile(
  path: string,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun | undefined> {
  if (path === standardStream) return undefined;
  if (!existsSync(path))
    throw new UsageError(`${path}: does not exist; give a run directory or a history file`);
  const { read, allow, map, assume } = options;
  const needsHistory = read.keyed === true || (read.format ?? allow ?? map ?? assume) !== undefined;
  if (needsHistory || statSync(path).size <= largeFileBytes) return undefined;
  const lines = await readTransactionLines(path);
  if (lines === undefined) return undefined;
  const { checkTransactionLines } = await import('./check-transaction-file.ts');
  return checkTransactionLines(path, lines, options, listener);
}

/** Throws a UsageError if several models fit. */
async function inferModelAndCheck(
  path: string,
  recorded: LoadedHistory,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  const loaded = { ...recorded, history: nameTransactions(recorded.history) };
  const { consistency, allow } = options;
  // The calls of a queue have the same fields as gets and puts, so only the user can say which object this is.
  if (loaded.guessedFunctions !== undefined)
    throw new UsageError(
      `--model is required, because ${inputName(path)} numbers its functions; if ${loaded.guessedFunctions}, choose one; ${checkersOf(loaded)}`,
    );
  const checkAs = (checker: ObjectCheckerName, note: string): Promise<TestRun> => {
    const { allow: _, ...others } = options;
    const spec = allowing({ checker }, allow) as ObjectChecker;
    listener.note(note);
    return checkRecorded(path, recorded, { ...others, spec }, listener);
  };
  const isLinearizable = (consistency ?? 'linearizable') === 'linearizable';
  if (isLinearizable && options.transactions !== true && isKeyValueHistory(loaded))
    return checkAs('kv', 'checked as a key-value store; use --model to override');
  if (hasTransactions(loaded.history)) {
    const other = allow?.find((kind) => kind !== 'lost');
    if (other !== undefined) throw unknownName('--allow', other, ['lost']);
    const { checkLoadedTransactions } = await import('./check-transaction-file.ts');
    return checkLoadedTransactions(path, loaded, options, listener);
  }
  if (options.transactions === true)
    throw new UsageError(`--workload: ${inputName(path)} has no transactions; ${checkersOf(loaded)}`);
  const model = defaultModel(loaded);
  if (model === undefined) {
    const workload = consistency === undefined ? onlyWorkload(loaded) : undefined;
    if (workload === undefined) throw modelRequiredError(path, loaded, options);
    return checkAs(workload, `checked with --workload ${workload}, the only one that fits its calls`);
  }
  listener.note(`checked as a ${model}; use --model to override`);
  if (isLinearizable) {
    const run = await checkRecorded(path, recorded, { ...options, model }, listener, model === 'stack');
    const mayLag = consistency === undefined && options.initial === undefined && hasBroadcasts(loaded);
    if (!mayLag || (run.result.validity !== 'invalid' && !hasFailedFinalReads(loaded.history))) return run;
    listener.note(
      'a broadcast must reach every node, but need not be linearizable, so the verdict is that of --workload broadcast',
    );
  }
  const spec = requireLevel(
    { checker: 'linearizable', model },
    consistency ?? 'eventual',
  ) as ConsistencyChecker;
  // After a first check, the notes on the file have been shown.
  const remaining = consistency === undefined ? { ...listener, note: () => {} } : listener;
  return checkRecorded(path, recorded, { ...options, spec }, remaining);
}

function modelRequiredError(
  path: string,
  loaded: LoadedHistory,
  { consistency }: CheckFileOptions,
): UsageError {
  const name = inputName(path);
  const allowed = checkersOf(loaded);
  return new UsageError(
    consistency === undefined
      ? `--model is required, because it cannot be inferred from ${name}; ${allowed}`
      : `--consistency: ${name} has no transactions, and no model can be inferred, so it needs --model; ${allowed}`,
  );
}
