// Transactions on the register, for objects that are made of several keys or steps.

import type { Outcome } from '../../../../checkers/history/operation.ts';
import type { Json } from '../../../../checkers/json.ts';
import { isJsonObject } from '../../../../checkers/json.ts';
import type { Client } from '../../../../harness/core/system.ts';
import { type JsonObject } from '../../client/json-object.ts';

/** Answers the calls on one kind of object with requests to the register. */
export type ObjectCalls = (register: Client) => Client['invoke'];

export type Transacted =
  /** Whether the conditions held, and the results of the operations that were executed. */
  | { readonly held: boolean; readonly results: readonly JsonObject[] }
  | { readonly outcome: Exclude<Outcome, { type: 'ok' }> };

/** See POST /txn in the documentation of the register. */
export async function transact(
  register: Client,
  transaction: {
    readonly if?: readonly JsonObject[];
    readonly then: readonly JsonObject[];
    readonly else?: readonly JsonObject[];
  },
  signal: AbortSignal,
): Promise<Transacted> {
  const outcome = await register.invoke({ f: 'txn', value: transaction }, signal);
  if (outcome.type !== 'ok') return { outcome };
  const { branch, results } = outcome.value as { branch: string; results: readonly Json[] };
  return { held: branch === 'then', results: results.filter(isJsonObject) };
}

/** A call that certainly had no effect. */
export function refused(code: string, message: string): Outcome {
  return { type: 'fail', error: { code, message } };
}
