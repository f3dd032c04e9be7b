// Checks a history file with a model or checker, which is inferred from its calls if none is given.

import { existsSync, statSync } from 'node:fs';
import type { Checker } from '../../checkers/checker.ts';
import type { RecordingSettings } from '../../checkers/consistency/objects.ts';
import { withKnownCalls } from '../../checkers/formats/calls/known-calls.ts';
import { withCustomFields, withKnownFields } from '../../checkers/formats/fields/known-fields.ts';
import {
  checkable,
  type LoadedHistory,
  type ReadOptions,
  readFileForConversion,
  readForConversion,
} from '../../checkers/formats/read-history-file.ts';
import { nameTransactions } from '../../checkers/formats/records/name-transactions.ts';
import type { History } from '../../checkers/history/history.ts';
import type { CheckOptions } from '../../checkers/linearizability/check.ts';
import { withoutNilReads } from '../../checkers/linearizability/explain/nil-reads.ts';
import { linearizable } from '../../checkers/linearizability/linearizable.ts';
import { objectChecker } from '../../checkers/objects/object-checker.ts';
import {
  type BuiltInChecker,
  builtInChecker,
  type ConsistencyChecker,
  type ObjectChecker,
} from '../../checkers/registry.ts';
import { UsageError } from '../core/errors.ts';
import { allowing } from '../plan/checks/allow-findings.ts';
import { requireLevel } from '../plan/checks/require-level.ts';
import { inputName, standardStream } from '../plan/flags/input-name.ts';
import type { TestRun } from '../run/finished-run.ts';
import type { CheckFileOptions, CheckListener } from './check-file-options.ts';
import { checkLoadedHistory } from './check-loaded-history.ts';
import { requestedMapper } from './requested-mapper.ts';
import { bankFrom, hasVersions, isModelFile, requestedModel, startOf } from './requested-model.ts';
import {
  checkersOf,
  defaultModel,
  hasTransactions,
  isKeyValueHistory,
  rejectUnknownCalls,
} from './suggest-models.ts';
import { suggestingWeakerCheck } from './suggest-weaker-check.ts';
import { reportReadOptions, reportSearchOptions } from './unused-options.ts';

/** For larger files, reports include values only for the transactions in violations. */
const largeFileBytes = 4 * 2 ** 20;

export async function checkHistoryFile(
  path: string,
  requested: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  const { model, checker, spec } = requested;
  if ((model ?? checker ?? spec) !== undefined) refuseAllow(requested);
  if (model !== undefined) await requestedModel(model);
  else if (checker === undefined && spec === undefined) return inferModelAndCheck(path, requested, listener);
  return checkRecorded(path, await readRecorded(path, requested), requested, listener);
}

/** Among the checkers that are inferred from a file, only the kv checker supports `--allow`. */
function refuseAllow({ allow }: CheckFileOptions): void {
  if (allow !== undefined) throw new UsageError('--allow needs --workload or a run directory');
}

async function readRecorded(path: string, options: CheckFileOptions): Promise<LoadedHistory> {
  const keepsFields = isModelFile(options.model ?? '');
  const read = { ...options.read, keepsFields, map: await requestedMapper(options.map) };
  const loaded = await (path === standardStream
    ? readForConversion(process.stdin, inputName(path), read)
    : readFileForConversion(path, read));
  // A custom checker sees all fields.
  if (options.checker !== undefined) return loaded;
  return keepsFields ? withCustomFields(loaded) : withKnownFields(loaded, inputName(path));
}

/** Throws a UsageError if several models fit. */
async function inferModelAndCheck(
  path: string,
  options: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  if (path !== standardStream && !existsSync(path))
    throw new UsageError(`${path}: does not exist; give a run directory or a history file`);
  const { format, keyed } = options.read;
  if (
    format === undefined &&
    options.allow === undefined &&
    options.map === undefined &&
    keyed !== true &&
    path !== standardStream &&
    statSync(path).size > largeFileBytes
  ) {
    const { checkTransactionLines } = await import('./check-transaction-file.ts');
    const run = await checkTransactionLines(path, options, listener);
    if (run !== undefined) return run;
  }
  const recorded = await readRecorded(path, options);
  const loaded = { ...recorded, history: nameTransactions(recorded.history) };
  const { consistency, allow } = options;
  if (consistency === undefined && options.transactions !== true && isKeyValueHistory(loaded)) {
    const spec = allowing({ checker: 'kv' }, allow) as ObjectChecker;
    listener.note('checked as a key-value store; use --model to override');
    return checkRecorded(path, recorded, { ...options, spec }, listener);
  }
  refuseAllow(options);
  if (hasTransactions(loaded.history)) {
    const { checkLoadedTransactions } = await import('./check-transaction-file.ts');
    return checkLoadedTransactions(path, loaded, options, listener);
  }
  if (options.transactions === true)
    throw new UsageError(`--workload: ${inputName(path)} has no transactions; ${checkersOf(loaded)}`);
  const model = consistency === undefined || consistency === 'eventual' ? defaultModel(loaded) : undefined;
  if (model === undefined) throw modelRequiredError(path, loaded, options);
  listener.note(`checked as a ${model}; use --model to override`);
  if (consistency === undefined) return checkRecorded(path, recorded, { ...options, model }, listener);
  const spec = requireLevel({ checker: 'linearizable', model }, consistency) as ConsistencyChecker;
  return checkRecorded(path, recorded, { ...options, spec }, listener);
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
      : `--consistency: ${name} has no transactions, so it needs --model; ${allowed}`,
  );
}

async function checkRecorded(
  path: string,
  recorded: LoadedHistory,
  requested: CheckFileOptions,
  listener: CheckListener,
): Promise<TestRun> {
  const { spec, initial } = requested;
  const model = requested.model === undefined ? undefined : await requestedModel(requested.model);
  const read: ReadOptions = {
    ...(model !== undefined && hasVersions(model) ? { versioned: 'detect' } : {}),
    ...requested.read,
    nullIsValue:
      (typeof initial === 'object' && initial.value === null) || isModelFile(requested.model ?? ''),
  };
  const clean = checkable(recorded, inputName(path), read);
  const named = { ...clean, history: nameTransactions(clean.history) };
  const checkedBy = model === undefined ? spec : ({ checker: 'linearizable', model: model.name } as const);
  const used = checkedBy ?? { checker: 'custom', file: requested.checker ?? '' };
  reportSearchOptions(used, requested, listener);
  reportReadOptions(used, requested, hasReads(named.history), listener);
  if (checkedBy === undefined) {
    const checker = (await import('../plan/user-files/custom-checker.ts')).customChecker(
      requested.checker ?? '',
    );
    return checkLoadedHistory(path, named, checker, checker.name, requested, listener);
  }
  const object = objectOf(checkedBy);
  const loaded = withKnownCalls(named, inputName(path), object, { nilReads: requested.nilReads });
  const options = { ...(loaded.initial && { initial: loaded.initial }), ...requested };
  const { algorithm, threads, nilReads } = options;
  const search = { algorithm, threads, nilReads, orders: listener.orders };
  const exact =
    model === undefined
      ? await checkerOf(
          spec as ObjectChecker | ConsistencyChecker,
          { ...options, areClientsUnknown: loaded.areClientsUnknown },
          search,
        )
      : linearizable({ ...search, model: startOf(model, options.initial), assumptions: true });
  // The weaker checks start from empty objects.
  const checker =
    checkedBy.checker === 'consistency' || initial !== undefined
      ? exact
      : suggestingWeakerCheck(exact, object);
  const run = await checkLoadedHistory(path, loaded, checker, model?.name ?? checker.name, options, listener);
  // In a valid history, every result was understood.
  if (run.result.validity !== 'valid') rejectUnknownCalls(path, loaded, checkedBy);
  return run;
}

function hasReads(history: History): boolean {
  const { columns, dictionary } = history.raw;
  return ['read', 'get'].some((f) => columns.f.includes(dictionary.intern(f)));
}

/** The name of the model, or of the object that the checker is for. */
function objectOf(spec: BuiltInChecker): string {
  return spec.checker === 'linearizable' || spec.checker === 'consistency' ? spec.model : spec.checker;
}

/** Throws UsageError for an initial value that the checker cannot start from. */
async function checkerOf(
  spec: ObjectChecker | ConsistencyChecker,
  settings: RecordingSettings,
  search: CheckOptions,
): Promise<Checker> {
  const { initial, nilReads } = settings;
  if (spec.checker === 'consistency' && spec.level !== 'eventual') {
    const { keepsLevel } = await import('../../checkers/consistency/keeps-level.ts');
    return keepsLevel(spec.model, spec.level, settings);
  }
  const checker =
    spec.checker === 'bank' && initial !== undefined
      ? objectChecker(bankFrom(initial), spec)
      : builtInChecker(spec, search);
  if (nilReads !== 'unknown') return checker;
  return {
    name: checker.name,
    check: (history, budget) => checker.check(hasReads(history) ? withoutNilReads(history) : history, budget),
  };
}
