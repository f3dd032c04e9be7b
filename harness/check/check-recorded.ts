// Checks a recorded history with the chosen model or checker, under each of its plausible readings.

import { type Budget, type Checker, type CheckResult, checkSafely } from '../../checkers/checker.ts';
import { objectKind } from '../../checkers/consistency/object-kind.ts';
import type { RecordingSettings } from '../../checkers/consistency/objects.ts';
import { hasAttemptedWrite, showsData } from '../../checkers/evidence/count-writes.ts';
import { noAcknowledgedWrite } from '../../checkers/evidence/evidence.ts';
import { objectCalls } from '../../checkers/evidence/object-calls.ts';
import { phases } from '../../checkers/faults/fault-spans.ts';
import { withAssumedOutcomes } from '../../checkers/formats/calls/assumed-outcomes.ts';
import { withKnownCalls } from '../../checkers/formats/calls/known-calls.ts';
import { withoutRepeatedElements } from '../../checkers/formats/calls/repeated-elements.ts';
import { checkable, type LoadedHistory, type ReadOptions } from '../../checkers/formats/read-history-file.ts';
import { nameTransactions } from '../../checkers/formats/records/name-transactions.ts';
import { guarantees } from '../../checkers/guarantees.ts';
import type { History } from '../../checkers/history/history.ts';
import { hasOperation } from '../../checkers/history/operation-kinds.ts';
import type { CheckOptions } from '../../checkers/linearizability/check.ts';
import { withoutNilReads } from '../../checkers/linearizability/explain/nil-reads.ts';
import { linearizable } from '../../checkers/linearizability/linearizable.ts';
import { objectChecker } from '../../checkers/objects/object-checker.ts';
import { type ModelEntry, modelNamed } from '../../checkers/objects/registry.ts';
import { decideReadings } from '../../checkers/readings/decide-readings.ts';
import { askAboutStart, assumedStart } from '../../checkers/readings/initial-values.ts';
import { Reading } from '../../checkers/readings/reading.ts';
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
import { hasBroadcasts, rejectUnknownCalls } from './suggest-models.ts';
import { suggestingDuplicates, suggestingWeakerCheck } from './suggest-weaker-check.ts';
import { refuseAllow, refuseOrders, refuseReadOptions } from './unused-options.ts';

/** `mayBeQueue`: the model was inferred from push and pop. */
export async function checkRecorded(
  path: string,
  recorded: LoadedHistory,
  requested: CheckFileOptions,
  listener: CheckListener,
  mayBeQueue = false,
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
  const asRecorded = nameTransactions(clean.history);
  const named = withAssumedOutcomes({ ...clean, history: asRecorded }, requested.assume);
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
  let budget: Budget | undefined;
  const decided = await decideReadings<Prepared & { readonly result: CheckResult }>(
    async (reading) => {
      const entry = mayBeQueue && reading.assumes('queue') ? modelOf('queue') : model;
      const orders = reading.assumed.length === 0 ? listener.orders : undefined;
      const start = defined({ initial: assumedStart(reading) });
      const prepared = await prepare(
        inputName(path),
        named,
        { model: entry, reading, orders },
        { ...requested, ...start },
      );
      // The budget starts once the file is read, and covers all readings.
      budget ??= budgetOf(requested, listener);
      const result = await checkSafely(prepared.checker, prepared.loaded.history.withTimes(), budget, {
        isPartial: named.truncated !== undefined,
      });
      const isInDoubt = result.validity === 'invalid' && isStartOpen(named, requested);
      return { ...prepared, result: isInDoubt ? doubtingStart(result, prepared, reading) : result };
    },
    requested.assume,
    named.history.length,
  );
  const { loaded } = decided;
  const { result, excused } = await withUnseenWrites(
    objectOf(decided.spec) === 'set' ? suggestingDuplicates(decided.result) : decided.result,
    decided,
  );
  const notes = await suggestIndefinite(
    result,
    named.history,
    requested.assume,
    budget as Budget,
    async (history, limit) => {
      const choice = { model, reading: new Reading([], requested.assume), orders: undefined };
      const { checker, loaded } = await prepare(inputName(path), { ...named, history }, choice, {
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
}

/** A history under one reading, with its checker. */
interface Prepared {
  readonly loaded: LoadedHistory;
  readonly spec: BuiltInChecker;
  readonly checker: Checker;
  /** The name of the model or checker. */
  readonly name: string;
  readonly options: CheckFileOptions;
}

async function prepare(
  file: string,
  recorded: LoadedHistory,
  { model, reading, orders }: Choice,
  requested: CheckFileOptions,
): Promise<Prepared> {
  const { algorithm, threads, nilReads, initial, allow } = requested;
  const given = requested.spec as ObjectChecker | ConsistencyChecker;
  const spec: BuiltInChecker = model === undefined ? given : { checker: 'linearizable', model: model.name };
  const object = objectOf(spec);
  // An initial value may stand for an absent key, and a broker may say "empty" while messages are in flight.
  const doubtsErrors = typeof initial === 'object' || spec.checker === 'queue';
  const known = withKnownCalls(recorded, file, object, { nilReads, reading, doubtsErrors });
  const loaded = allow === undefined ? known : withoutRepeatedElements(known);
  const startsAbsent = loaded.isNullAbsent === true && typeof initial === 'object' && initial.value === null;
  const { initial: _, ...withoutInitial } = requested;
  const options: CheckFileOptions = startsAbsent ? withoutInitial : requested;
  const search = { algorithm, threads, nilReads, orders };
  const exact =
    model === undefined
      ? await checkerOf(given, { ...options, areClientsUnknown: loaded.areClientsUnknown }, search)
      : linearizable({
          ...search,
          model: startOf(model, options.initial),
          initial: options.initial,
          assumptions: true,
        });
  // The weaker checks start from empty objects, and refuse the flags of the workload's checker and of the search.
  const hasOwnFlags =
    initial !== undefined || orders !== undefined || ('allow' in spec && spec.allow?.join() !== 'duplicated');
  const checker =
    spec.checker === 'consistency' || hasOwnFlags ? exact : suggestingWeakerCheck(exact, object);
  return {
    loaded,
    spec,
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

/** Whether nothing says what the store held at the start. Faultline's own runs and Maelstrom's broadcasts start empty. */
function isStartOpen(loaded: LoadedHistory, { initial, model = '' }: CheckFileOptions): boolean {
  return (
    initial === undefined &&
    !isModelFile(model) &&
    phases(loaded.history).length === 0 &&
    !hasBroadcasts(loaded)
  );
}

/** A violation that another start could explain raises that question, unless the history holds no data at all. */
function doubtingStart(
  result: CheckResult,
  { loaded: { history }, spec }: Prepared,
  reading: Reading,
): CheckResult {
  const calls = objectCalls[objectOf(spec)];
  if (calls !== undefined && !hasAttemptedWrite(history, calls) && !showsData(history, calls))
    return { validity: 'unknown', summary: `nothing to check: ${noAcknowledgedWrite}` };
  if (spec.checker === 'linearizable' || (spec.checker === 'consistency' && spec.level !== 'eventual'))
    askAboutStart(reading, history, result, modelNamed(spec.model)?.makeFromUnknown !== undefined);
  return result;
}

function hasReads(history: History): boolean {
  return hasOperation(history, ({ f }) => f === 'read' || f === 'get');
}

/** The name of the model, or of the object that the checker is for. */
function objectOf(spec: BuiltInChecker): string {
  return spec.checker === 'linearizable' || spec.checker === 'consistency' ? spec.model : spec.checker;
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
