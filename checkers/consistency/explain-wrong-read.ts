// Explains a read that violates read-after-write consistency, in the words of the linearizability checker.

import type { Counterexample, ElementFault, ViolationEvidence } from '../counterexample.ts';
import type { History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import { sameValue } from '../json.ts';
import { describeMissedDelete } from '../linearizability/explain/deleted-key.ts';
import { callNoun, noun, valueText } from '../linearizability/explain/describe-operation.ts';
import {
  acted,
  actor,
  confirmed,
  describeWitness,
  type Explanation,
  failedOperation,
  spanOf,
  timeAt,
} from '../linearizability/explain/explanation.ts';
import { observed } from '../objects/object-checker.ts';
import type { RecordingSettings } from './objects.ts';
import type { WrongRead } from './wrong-read.ts';

export function explainWrongRead(
  history: History,
  wrong: WrongRead,
  isSet: boolean,
  initial: RecordingSettings['initial'],
): Counterexample {
  const ids = 'newer' in wrong ? [wrong.source, wrong.newer] : 'failed' in wrong ? [wrong.failed] : [];
  const operations = [...ids, wrong.firstRead, wrong.read]
    .flatMap((id) => (id === undefined ? [] : operationAt(history, id)))
    .sort((a, b) => a.id - b.id);
  const { shape, title, happened, because, mayBeLost } = wordingOf(history, wrong, isSet);
  const key = history.key(wrong.read);
  return {
    ...(isSet && { evidence: evidenceOf(wrong) }),
    ...(key === undefined ? {} : { key }),
    shape,
    sentence: `${title}${key === undefined ? '' : ` on key ${key}`}: ${happened}`,
    title,
    happened,
    ...(mayBeLost === true && { mayBeLost }),
    observed: operations.map((operation) => observed(history, operation)),
    because,
    operations,
    culprit: wrong.read,
    ...(!isSet && initial !== 'unknown' && { initial: initial ?? {} }),
    longestOrder: [],
    deadEnds: [],
    operationsBefore: countOperations(history, key),
    ...spanOf(history, operations),
  };
}

/** Clients often record the value of a write as its result as well, which is left out. */
function operationAt(history: History, id: number): Operation {
  const operation = history.operation(id) ?? failedOperation(history, id);
  const { call, result } = operation;
  const repeats =
    call.f !== 'contains' &&
    result?.mismatch !== true &&
    call.value !== undefined &&
    sameValue(result?.value, call.value);
  return repeats ? { ...operation, result: {} } : operation;
}

function wordingOf(history: History, wrong: WrongRead, isSet: boolean): Explanation {
  const read = operationAt(history, wrong.read);
  const [value, end] = [valueText(wrong.value), timeAt({ history }, read.completedAt)];
  const neverBegun = (f: string): string =>
    `no ${f} of ${value} had begun by ${end}, not even one whose outcome is unknown`;
  if ('newer' in wrong) {
    const newer = operationAt(history, wrong.newer);
    const f = { overwritten: 'write', missed: 'remove', removed: 'add' }[wrong.kind];
    const sources = wrong.value === undefined ? 'delete' : `${f} of ${value}`;
    const replaced = `every ${sources} that had begun by ${end} had completed before ${noun(newer)} began`;
    const origin =
      wrong.source !== undefined
        ? replaced
        : wrong.value === undefined
          ? 'nothing had deleted the key'
          : neverBegun(f);
    const missedDelete = describeMissedDelete(history, newer, read);
    const happened = missedDelete ?? `${acted(read)} and missed ${confirmed({ history }, newer, read)}`;
    const stale = { shape: 'stale-read', title: 'stale read', happened, because: [origin] } as const;
    if (wrong.kind === 'removed') return stale;
    if (wrong.kind === 'overwritten') {
      if (wrong.witness !== undefined) return stale;
      return {
        ...stale,
        happened: missedDelete ?? `${happened}, which may be lost: no later read returned it`,
        mayBeLost: true,
      };
    }
    const witnesses = wrong.witness === undefined ? [] : [operationAt(history, wrong.witness)];
    const fate = describeWitness(wrong.value, read, witnesses);
    const because = [
      ...(wrong.source === undefined ? [] : [replaced]),
      fate ?? `no later read returned ${value} either`,
    ];
    return fate === undefined
      ? { shape: 'lost-element', title: 'lost element', happened, because }
      : { ...stale, because };
  }
  switch (wrong.kind) {
    case 'failed': {
      const failed = failedOperation(history, wrong.failed);
      const error = history.error(failed.completedAt)?.code;
      return {
        shape: 'failed-took-effect',
        title: 'failed operation took effect',
        happened: `${acted(read)}, though ${callNoun(failed)} by ${actor(failed)} had failed${error === undefined ? '' : ` (${error})`}`,
        because: ['a failed operation must have no effect, and no other operation explains this result'],
      };
    }
    case 'unwritten':
      return {
        shape: 'never-written',
        title: isSet ? 'unexpected element' : 'value never written',
        happened: `${acted(read)}, but ${value} had not been ${isSet ? 'added' : 'written'}`,
        because: [neverBegun(isSet ? 'add' : 'write')],
      };
    case 'initial':
      return {
        shape: 'lost-element',
        title: 'lost element',
        happened: `${acted(read)} and missed ${value}, which was there at the start`,
        because: [neverBegun('remove')],
      };
    case 'duplicated':
      return {
        shape: 'appended-twice',
        title: 'duplicated element',
        happened: `${acted(read)}, in which ${value} appears more than once`,
        because: ['a set contains each element only once'],
      };
  }
}

const elementFaults: Partial<Record<WrongRead['kind'], ElementFault['fault']>> = {
  missed: 'lost',
  initial: 'lost',
  duplicated: 'duplicated',
};

function evidenceOf(wrong: WrongRead): ViolationEvidence {
  const { read, value: element = null, total = 1 } = wrong;
  const addedBy = wrong.kind === 'missed' ? wrong.newer : wrong.kind === 'failed' ? wrong.failed : undefined;
  const fault = elementFaults[wrong.kind] ?? 'unexpected';
  const elements = [{ element, fault, seenBy: read, ...(addedBy !== undefined && { addedBy }) }];
  return { kind: 'elements', elements, total };
}

function countOperations(history: History, key: string | undefined): number {
  let count = 0;
  for (let id = 0; id < history.length; id++) {
    if (history.type(id) === 'invoke' && !history.isNemesis(id) && history.key(id) === key) count++;
  }
  return count;
}
