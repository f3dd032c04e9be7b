// The entry point for code that only checks histories, such as tests. It loads no dependencies, and little of Faultline.

// oxlint-disable-next-line import/no-unassigned-import -- it has to be evaluated before everything else
import './core/require-node.ts';

import type { LoadedHistory, ReadOptions } from '../checkers/history/history-reader.ts';

export {
  type Budget,
  budget,
  type Checker,
  type CheckResult,
  compose,
  type Validity,
} from '../checkers/checker.ts';
export type { Counterexample, ViolationEvidence } from '../checkers/counterexample.ts';
export { check, linearizable } from '../checkers/custom-model/check-custom.ts';
export type { CustomModel } from '../checkers/custom-model/complete-model.ts';
export { ModelError } from '../checkers/custom-model/model-error.ts';
export { History, HistoryBuilder, HistoryError, type NewOp } from '../checkers/history/history.ts';
export { HistoryFileError } from '../checkers/history/history-file-error.ts';
export type { Call, Op, Operation, Outcome, Process, Result } from '../checkers/history/operation.ts';
export type { Json } from '../checkers/json.ts';
export { type Found, untilTold } from '../checkers/linearizability/any-state.ts';
export { type Done, illegal, legal, type Model, type Step } from '../checkers/model.ts';
export {
  assertModel,
  checkModel,
  type ModelDefect as Finding,
  type ModelTrial,
} from '../checkers/model-test/check-model.ts';
export type { ObjectType } from '../checkers/object-type.ts';
export { counter, counterType } from '../checkers/objects/counter/counter-model.ts';
export { list, listType } from '../checkers/objects/list/list-model.ts';
export { fencedLock, fencedLockType, mutex, mutexType } from '../checkers/objects/lock/lock-model.ts';
export { map as mapModel, mapType } from '../checkers/objects/map/map-model.ts';
export { queue, queueType } from '../checkers/objects/queue/queue-model.ts';
export {
  casRegister,
  strictCasRegister,
  weakCasRegister,
} from '../checkers/objects/register/cas-register-model.ts';
export { register } from '../checkers/objects/register/register-model.ts';
export { revisionRegister } from '../checkers/objects/register/revision-register-model.ts';
export {
  versionedRegister,
  versionedRegisterType,
} from '../checkers/objects/register/versioned-register-model.ts';
export { set, setType } from '../checkers/objects/set/set-model.ts';
export { stack, stackType } from '../checkers/objects/stack/stack-model.ts';
export { kvAppend } from '../checkers/objects/strings/kv-append-model.ts';
export { assertLinearizable } from './campaigns/gate/assert-linearizable.ts';

/**
 * Reads a history in any format that `faultline check` accepts. `check` then interprets its calls as that command does. Throws a
 * HistoryFileError that names the file and the line.
 */
export async function readHistoryFile(path: string, options: ReadOptions = {}): Promise<LoadedHistory> {
  const readers = await import('../checkers/recorded/library-readers.ts');
  return readers.readHistoryFile(path, options);
}
