// Checkers as data. run.json stores the specification, so that a later check can build the same checker again.

import { actionsChecker } from './actions/actions-checker.ts';
import { type ActionsChecker } from './actions/steps.ts';
import type { Checker } from './checker.ts';
import type { RequiredGuarantee } from './guarantees.ts';
import { inTurn } from './in-turn.ts';
import type { CheckOptions } from './linearizability/check.ts';
import { linearizable } from './linearizability/linearizable.ts';
import { bankTotal } from './objects/bank/bank-total.ts';
import { counterBounds } from './objects/counter/counter-bounds.ts';
import { echoedValues } from './objects/echo/echoed-values.ts';
import { fencedWrites } from './objects/fencing/fenced-writes.ts';
import { uniqueIds } from './objects/ids/unique-ids.ts';
import { refusesKvCall } from './objects/kv/reading/read-reply.ts';
import { kvKinds } from './objects/kv/rules/findings.ts';
import { logOffsets } from './objects/log/log-offsets.ts';
import { type ObjectAnalysis, objectChecker } from './objects/object-checker.ts';
import { queueElements } from './objects/queue/queue-elements.ts';
import type { Refuses } from './objects/refused-operation.ts';
import { modelNamed } from './objects/registry.ts';
import { setElements } from './objects/set/set-elements.ts';
import type { Level } from './transactions/levels.ts';

export type CheckerSpec = BuiltInChecker | CustomChecker;
export type BuiltInChecker =
  LinearizableChecker | ObjectChecker | TransactionChecker | ConsistencyChecker | ActionsChecker;

/** A checker that needs nothing but a history. */
export type HistoryChecker = Exclude<BuiltInChecker, ActionsChecker>;

/** Checks that the history is linearizable with the model of this name (see `faultline list`). A workload may also give the path of a custom model. */
export interface LinearizableChecker {
  readonly checker: 'linearizable';
  readonly model: string;
}

/** Checks a guarantee that can be read off the operations, such as "no element of the set is lost". */
export interface ObjectChecker {
  readonly checker: ObjectCheckerName;
  /** Kinds of findings that the system is allowed to show, such as `stale`. They are counted, but are not violations. */
  readonly allow?: readonly string[];
  /** The history must also be linearizable with this model. */
  readonly model?: string;
}

/** Checks that transactions on lists or registers satisfy an isolation level. */
export interface TransactionChecker {
  readonly checker: 'transactions';
  /** By default the strongest one. */
  readonly level?: Level;
  /** `lost` accepts lost writes. */
  readonly allow?: readonly string[];
}

/** Checks that this model's objects satisfy a guarantee weaker than linearizability. `eventual` means that all nodes converge. */
export interface ConsistencyChecker {
  readonly checker: 'consistency';
  readonly model: string;
  readonly level: RequiredGuarantee;
  /** For `eventual`: kinds of findings that are counted, but are not violations. */
  readonly allow?: readonly string[];
}

/** A checker loaded from a JavaScript file, whose default export has a `check` function like a {@link Checker}'s. */
export interface CustomChecker {
  readonly checker: 'custom';
  readonly file: string;
  /** The hash of the file at the time of the check, in hexadecimal. */
  readonly sha256?: string;
  /** @internal The file's default export is a model, under which the history must be linearizable. */
  readonly isModel?: true;
  /** @internal The file is a workload's, and its checker may depend on the size of the run. */
  readonly size?: { readonly nodes: number; readonly concurrency: number };
}

const analyses: Readonly<Record<Exclude<ObjectCheckerName, 'kv'>, ObjectAnalysis>> = {
  set: setElements,
  queue: queueElements,
  counter: counterBounds,
  ids: uniqueIds,
  bank: bankTotal,
  log: logOffsets,
  fencing: fencedWrites,
  echo: echoedValues,
};

export type ObjectCheckerName =
  'set' | 'queue' | 'counter' | 'ids' | 'bank' | 'log' | 'fencing' | 'echo' | 'kv';
export const objectCheckers = [...Object.keys(analyses), 'kv'] as readonly ObjectCheckerName[];

/** The kinds of findings that can be allowed, worst first. */
export function findingKinds(name: ObjectCheckerName): readonly string[] {
  return name === 'kv' ? kvKinds : analyses[name].kinds;
}

/** Why the checker does not support a call or its result; undefined for transactions. */
export function refusalsOf(spec: BuiltInChecker): Refuses | undefined {
  if (spec.checker === 'kv') return (call, answer) => refusesKvCall(call, answer);
  if (Object.hasOwn(analyses, spec.checker)) return analyses[spec.checker as keyof typeof analyses].refuses;
  const model = 'model' in spec ? modelNamed(spec.model ?? '')?.make() : undefined;
  return model && ((call, answer) => model.refuses?.(call, answer));
}

/** Undefined if the model does not exist. */
export function builtInChecker(
  spec: ObjectChecker | TransactionChecker | ConsistencyChecker | ActionsChecker,
  options?: CheckOptions,
): Checker;
export function builtInChecker(spec: BuiltInChecker, options?: CheckOptions): Checker | undefined;
export function builtInChecker(spec: BuiltInChecker, options: CheckOptions = {}): Checker | undefined {
  if (spec.checker === 'transactions') {
    return lazyChecker(spec.checker, async () => {
      const { transactional } = await import('./transactions/transactional.ts');
      return transactional({ consistency: spec.level, allow: spec.allow });
    });
  }
  if (spec.checker === 'consistency') {
    return lazyChecker(spec.checker, async () => {
      const { keepsConsistency } = await import('./consistency/keeps-level.ts');
      return keepsConsistency(spec.model, spec.level, {}, spec.allow);
    });
  }
  if (spec.checker === 'actions') return actionsChecker(spec);
  if (spec.checker === 'kv') {
    return lazyChecker(spec.checker, async () => {
      const { kvChecker } = await import('./objects/kv/kv-checker.ts');
      return kvChecker(spec.allow, {}, options.known);
    });
  }
  const model = modelNamed(spec.model ?? '')?.make();
  const orderChecker = model && linearizable({ ...options, model });
  if (spec.checker === 'linearizable') return orderChecker;
  const elementChecker = objectChecker(analyses[spec.checker], spec);
  return orderChecker === undefined ? elementChecker : inTurn(elementChecker, orderChecker, options.known);
}

function lazyChecker(name: string, load: () => Promise<Checker>): Checker {
  return { name, check: async (history, budget) => (await load()).check(history, budget) };
}
