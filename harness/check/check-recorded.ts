// Checks a recorded history with the chosen model or checker, under each of its plausible readings.

import { type Budget, type Checker, type CheckResult, checkSafely } from '../../checkers/checker.ts';
import { objectKind } from '../../checkers/consistency/object-kind.ts';
import type { RecordingSettings } from '../../checkers/consistency/objects.ts';
import { guarantees } from '../../checkers/guarantees.ts';
import type { History } from '../../checkers/history/history.ts';
import type { LoadedHistory } from '../../checkers/history/history-reader.ts';
import { hasOperation } from '../../checkers/history/operation-kinds.ts';
import type { CheckOptions } from '../../checkers/linearizability/check.ts';
import { withoutNilReads } from '../../checkers/linearizability/explain/nil-reads.ts';
import { objectChecker } from '../../checkers/objects/object-checker.ts';
import type { ModelEntry } from '../../checkers/objects/registry.ts';
import { Reading } from '../../checkers/readings/reading.ts';
import { decideRecorded } from '../../checkers/recorded/decide-recorded.ts';
import { type CallsToCheck, withModelChecker } from '../../checkers/recorded/model-checker.ts';
import {
  knownCalls,
  objectOf,
  type RecordedOptions,
  withSettledCalls,
} from '../../checkers/recorded/recorded-calls.ts';
import {
  type BuiltInChecker,
  builtInChecker,
  type ConsistencyChecker,
  type ObjectChecker,
} from '../../checkers/registry.ts';
import { defined } from '../core/defined.ts';
import { inputName } from '../plan/flags/input-name.ts';
import { isModelFile } from '../plan/user-files/model-path.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { budgetOf, type CheckFileOptions, type CheckListener } from './check-file-options.ts';
import { checkLoadedHistory } from './check-loaded-history.ts';
import { judgingFinalReads } from './judge-final-reads.ts';
import { type NotedResult, noteUnseenWrites } from './note-unseen-writes.ts';
import { bankFrom, hasVersions, modelOf, requestedModel, startOf } from './requested-model.ts';
import { suggestIndefinite } from './suggest-indefinite.ts';
import { rejectUnknownCalls } from './suggest-models.ts';
import { suggestingLeniency, suggestingWeakerCheck } from './suggest-weaker-check.ts';
import { refuseAllow, refuseOrders, refuseReadOptions } from './unused-options.ts';

/** `mayBeQueue`: the model was inferred from push and pop. */
export async function checkRecorded(
  path: string,
  recorded: LoadedHistory,
  requested: CheckFileOptions,
  listener: CheckListener,
  mayBeQueue = false,
): Promise<TestRun> {
  const { spec, initial, nilReads, allow, assume, read } = requested;
  const model = requested.model === undefined ? undefined : await requestedModel(requested.model);
  const given: RecordedOptions = {
    file: inputName(path),
    read,
    initial,
    nilReads,
    allow,
    assume,
    hasCustomModel: isModelFile(requested.model ?? ''),
    hasVersions: model !== undefined && hasVersions(model),
  };
  const named = withSettledCalls(recorded, given);
  const checkedBy = model === undefined ? spec : ({ checker: 'linearizable', model: model.name } as const);
  const used = checkedBy ?? { checker: 'custom', file: requested.checker ?? '' };
  refuseAllow(requested, checkedBy === undefined ? 'custom' : objectOf(checkedBy));
  refuseOrders(used, listener);
  refuseReadOptions(used, requested);
  if (checkedBy === undefined) {
    const checker = (await import('../plan/user-files/custom-checker.ts')).customChecker(
      { checker: 'custom', file: requested.checker ?? '' },
      requested.timeMs,
    );
    return checkLoadedHistory(path, named, checker, checker.name, requested, listener);
  }
  // The budget starts once the file is read, and covers all readings.
  const budget = budgetOf(requested, listener);
  const decided = await decideRecorded(named, given, async (reading, assumed) => {
    const entry = mayBeQueue && reading.assumes('queue') ? modelOf('queue') : model;
    const orders = reading.assumed.length === 0 ? listener.orders : undefined;
    const prepared = await prepare(named, { model: entry, reading, orders, budget }, assumed, requested);
    const result = await checkSafely(prepared.checker, prepared.loaded.history.withTimes(), budget, {
      isPartial: named.truncated !== undefined,
    });
    return { ...prepared, result };
  });
  const { loaded } = decided;
  const { result, excused } = await withUnseenWrites(
    suggestingLeniency(decided.result, objectOf(decided.spec)),
    decided,
  );
  const notes = await suggestIndefinite(
    result,
    named.history,
    requested.assume,
    budget,
    async (history, limit) => {
      const choice = { model, reading: new Reading([], requested.assume), orders: undefined, budget: limit };
      const { checker, loaded } = await prepare({ ...named, history }, choice, given, {
        ...requested,
        threads: 0,
      });
      return checkSafely(checker, loaded.history.withTimes(), limit);
    },
  );
  // The command that repeats the check must not answer the question.
  const { model: _, ...withoutModel } = decided.options;
  const options = mayBeQueue ? withoutModel : decided.options;
  const checker = { name: decided.checker.name, check: async () => result };
  const run = await checkLoadedHistory(path, loaded, checker, decided.name, options, listener, {
    budget,
    excused,
    notes,
  });
  // In a valid history, every result was understood. The kv reader has already rejected the others.
  if (run.result.validity !== 'valid' && decided.spec.checker !== 'kv')
    rejectUnknownCalls(path, loaded, decided.spec);
  return run;
}

interface Choice {
  /** Undefined if the options name a checker instead. */
  readonly model: ModelEntry | undefined;
  readonly reading: Reading;
  readonly orders: CheckListener['orders'];
  readonly budget: Budget;
}

/** A history under one reading, with its checker. */
interface Prepared extends CallsToCheck {
  /** The name of the model or checker. */
  readonly name: string;
  readonly options: CheckFileOptions;
}

async function prepare(
  named: LoadedHistory,
  { model, reading, orders, budget }: Choice,
  assumed: RecordedOptions,
  requested: CheckFileOptions,
): Promise<Prepared> {
  const { algorithm, threads, nilReads } = requested;
  const { initial: _, ...withoutInitial } = requested;
  const given = requested.spec as ObjectChecker | ConsistencyChecker;
  const spec: BuiltInChecker = model === undefined ? given : { checker: 'linearizable', model: model.name };
  const calls = knownCalls(named, spec, reading, assumed);
  const options: CheckFileOptions = { ...withoutInitial, ...defined({ initial: calls.initial }) };
  const search = { algorithm, threads, nilReads, orders };
  const { areClientsUnknown } = calls.loaded;
  const { checker: exact, loaded } =
    model === undefined
      ? { ...calls, checker: await checkerOf(given, { ...options, areClientsUnknown }, search) }
      : await withModelChecker(calls, startOf(model, calls.initial), search, budget);
  // The weaker checks start from empty objects, and refuse the flags of the workload's checker and of the search.
  const hasOwnFlags =
    assumed.initial !== undefined ||
    orders !== undefined ||
    ('allow' in spec && spec.allow?.join() !== 'duplicated');
  const checker =
    spec.checker === 'consistency' || hasOwnFlags ? exact : suggestingWeakerCheck(exact, objectOf(spec));
  return {
    ...calls,
    loaded,
    checker: judgingFinalReads(checker, spec, options),
    name: model?.name ?? checker.name,
    options,
  };
}

/** Linearizability, read-after-write and eventual consistency have their own rules for missing writes. */
async function withUnseenWrites(
  result: CheckResult,
  { spec, loaded, options }: Prepared,
): Promise<NotedResult> {
  if (
    spec.checker !== 'consistency' ||
    !guarantees.some((level) => level === spec.level) ||
    result.validity !== 'valid'
  )
    return { result };
  const { objectsOf } = await import('../../checkers/consistency/objects.ts');
  const kind = objectKind(spec.model);
  const objects = kind && objectsOf(loaded.history, kind, options);
  if (typeof objects !== 'object') return { result };
  const remedy =
    kind === 'list' ? 'linearizability forbids them' : '--consistency read-after-write forbids them';
  return noteUnseenWrites(result, objects.table, { remedy, hasElements: kind !== 'register' });
}

function hasReads(history: History): boolean {
  return hasOperation(history, ({ f }) => f === 'read' || f === 'get');
}

/** Throws UsageError for an initial value that the checker cannot start from. */
async function checkerOf(
  spec: ObjectChecker | ConsistencyChecker,
  settings: RecordingSettings & Pick<CheckFileOptions, 'assume'>,
  search: CheckOptions,
): Promise<Checker> {
  const { initial, nilReads } = settings;
  if (spec.checker === 'consistency' && spec.level !== 'eventual') {
    const { keepsLevel } = await import('../../checkers/consistency/keeps-level.ts');
    return keepsLevel(spec.model, spec.level, settings);
  }
  let checker = builtInChecker(spec, search);
  if (spec.checker === 'kv') {
    const { kvChecker } = await import('../../checkers/objects/kv/kv-checker.ts');
    checker = kvChecker(spec.allow, settings.assume);
  }
  if (spec.checker === 'bank' && initial !== undefined) checker = objectChecker(bankFrom(initial), spec);
  if (nilReads !== 'unknown') return checker;
  return {
    name: checker.name,
    check: (history, budget) => checker.check(hasReads(history) ? withoutNilReads(history) : history, budget),
  };
}
