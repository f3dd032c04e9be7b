// Suggests models that can check a history, for errors about a model or workload that cannot.

import { withKnownCalls } from '../../checkers/formats/calls/known-calls.ts';
import { mapAdvice } from '../../checkers/formats/records/map-records.ts';
import type { History } from '../../checkers/history/history.ts';
import { HistoryFileError } from '../../checkers/history/history-file-error.ts';
import type { LoadedHistory } from '../../checkers/history/history-reader.ts';
import { hasOperation, operationKinds } from '../../checkers/history/operation-kinds.ts';
import { isJsonObject } from '../../checkers/json.ts';
import { quoted } from '../../checkers/json-errors.ts';
import { kvFunctions } from '../../checkers/objects/kv/kv-calls.ts';
import { isEnvelope, replyOf } from '../../checkers/objects/kv/reading/read-reply.ts';
import { hasCondition } from '../../checkers/objects/kv/reading/read-request.ts';
import { hasMicroOps } from '../../checkers/objects/log/log-calls.ts';
import { modelNamed, models } from '../../checkers/objects/registry.ts';
import { Reading } from '../../checkers/readings/reading.ts';
import { findRefused } from '../../checkers/recorded/recorded-calls.ts';
import {
  type BuiltInChecker,
  type ObjectCheckerName,
  objectCheckers,
  refusalsOf,
} from '../../checkers/registry.ts';
import { operationNumber } from '../../reports/model/operations/operation-numbers.ts';
import { inputName } from '../plan/flags/input-name.ts';

/** Throws a HistoryFileError if the checker does not know a call or the form of its result. */
export function rejectUnknownCalls(path: string, loaded: LoadedHistory, spec: BuiltInChecker): void {
  const { history, lineOf } = loaded;
  const found = findRefused(history, spec);
  if (found === undefined) return;
  const { id, f, why, isAnswer } = found;
  throw new HistoryFileError(
    inputName(path),
    lineOf?.(isAnswer ? history.partner(id) : id),
    `operation ${operationNumber(history, id)} is ${f}, but ${why}; ${checkersOf(loaded)}`,
  );
}

/**
 * The simplest register model that supports every call, since most histories are of registers. Otherwise, a stack for
 * push and pop, or the only model that does.
 */
export function defaultModel(loaded: LoadedHistory): string | undefined {
  // A register supports a history whose every cas failed, but would not check the refusals.
  const hasCas = hasOperation(loaded.history, ({ f }) => f === 'cas');
  const preferred = [...(hasCas ? [] : ['register']), 'cas-register', 'stack'].find((model) =>
    supportsCalls(loaded, { checker: 'linearizable', model }),
  );
  const [only, ...others] = preferred === undefined ? fittingCheckers(loaded) : [preferred];
  return others.length === 0 && modelNamed(only ?? '') !== undefined ? only : undefined;
}

/** The workload whose checker supports every call, if no other checker does. */
export function onlyWorkload(loaded: LoadedHistory): ObjectCheckerName | undefined {
  const fitting = fittingCheckers(loaded);
  return fitting.length === 1
    ? objectCheckers.find((name) => fitting[0] === `--workload ${name}`)
    : undefined;
}

/** Whether the history has calls or versions that only the kv checker understands. Plain gets, puts and deletes are a register's. */
export function isKeyValueHistory(loaded: LoadedHistory): boolean {
  // Only the kv checker asks what a version field means.
  const reading = new Reading([], { softwareVersion: false });
  const { history } = withKnownCalls(loaded, '', 'kv', { skipResults: true, reading });
  let [isKeyValue, getsEnvelopes, putsObjects] = [false, false, false];
  for (let id = 0; id < history.length; id++) {
    if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
    if (kvFunctions.includes(history.f(id))) isKeyValue ||= isBeyondRegisters(history, id);
    else if (history.operation(id) !== undefined) return false;
    if (isKeyValue) continue;
    const { call, result } = history.operation(id) ?? {};
    getsEnvelopes ||= call?.f === 'get' && isJsonObject(result?.value) && isEnvelope(result.value);
    putsObjects ||= call?.f === 'put' && isJsonObject(call.value);
  }
  return isKeyValue || (getsEnvelopes && !putsObjects);
}

function isBeyondRegisters(history: History, id: number): boolean {
  const [f, argument, end] = [history.f(id), history.value(id), history.partner(id)];
  if (f === 'delete') return hasCondition(argument);
  if (f !== 'put') return ['create', 'update', 'batch', 'list', 'watch'].includes(f);
  const { version, revision } =
    end !== -1 && history.type(end) === 'ok' ? replyOf(f, history.value(end), argument) : {};
  return (version ?? revision) !== undefined;
}

function supportsCalls(loaded: LoadedHistory, spec: BuiltInChecker): boolean {
  try {
    const { history } = withKnownCalls(
      loaded,
      '',
      spec.checker === 'linearizable' ? spec.model : spec.checker,
      { skipResults: true },
    );
    return refusalsOf(spec) !== undefined && findRefused(history, spec) === undefined;
  } catch (error) {
    if (error instanceof HistoryFileError) return false;
    throw error;
  }
}

/** Each answer takes a pass over the history for every checker that knows its functions. */
const knownFitting = new WeakMap<LoadedHistory, readonly string[]>();

/** The models (by name) and workloads (as `--workload` flags) that support every call. */
function fittingCheckers(loaded: LoadedHistory): readonly string[] {
  return knownFitting.getOrInsertComputed(loaded, findFittingCheckers);
}

function findFittingCheckers(loaded: LoadedHistory): readonly string[] {
  const names = models
    .map(({ name }) => name)
    .filter((name) => supportsCalls(loaded, { checker: 'linearizable', model: name }));
  const workloads = objectCheckers.filter(
    (name) => !names.includes(name) && supportsCalls(loaded, { checker: name }),
  );
  return [...names, ...workloads.map((name) => `--workload ${name}`)];
}

/** A clause with the models and workloads that know every call of the history, or with why there is none. */
export function checkersOf(loaded: LoadedHistory): string {
  const fitting = fittingCheckers(loaded);
  if (fitting.length > 0) return `allowed: ${fitting.join(', ')}`;
  return hasTransactions(loaded.history)
    ? 'no model supports its transactions; omit --model, or use --consistency'
    : `no built-in model supports all of its operations (${functionsOf(loaded.history)}); change them, ${mapAdvice}`;
}

const maxNamedFunctions = 8;

function functionsOf(history: History): string {
  const names = [...new Set(operationKinds(history).map(({ f }) => quoted(f)))];
  return (names.length > maxNamedFunctions ? [...names.slice(0, maxNamedFunctions), '…'] : names).join(', ');
}

/** Jepsen's workload for Kafka also has calls named txn, which send and poll. */
export function hasTransactions(history: History): boolean {
  const kind = operationKinds(history).find(({ f }) => f === 'txn');
  return kind !== undefined && !hasMicroOps(history.value(kind.first));
}
