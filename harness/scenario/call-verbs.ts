// The verbs that call the store, such as `write(node, 'k', 1)`.

import { isAnsweredNo } from '../../checkers/history/answers-no.ts';
import type { Call, Op } from '../../checkers/history/operation.ts';
import { isRead } from '../../checkers/history/reads.ts';
import type { Json } from '../../checkers/json.ts';
import type { CallOutcome } from '../api/scenario.ts';
import { defined } from '../core/defined.ts';
import type { NodeName } from '../core/environment.ts';
import { isJson, shown } from '../generator/validate.ts';
import { nodeNames } from '../nemesis/fault-context.ts';
import { refuseWrongArguments } from './call-signatures.ts';
import { ImpossibleStep, parseNodes } from './impossible-step.ts';
import type { Stage } from './script.ts';

/** Between two attempts, so that an election is not flooded with calls. */
const retryPauseMs = 20;

/** Twice has the same effect as once. Any other change that may have been made is not tried again. */
const repeatable = ['write', 'put', 'delete'];

export interface CallRequest {
  readonly f: string;
  /** The nodes, a key if it is text, and then the value. Several values make a list, as for `cas`. */
  readonly args: readonly unknown[];
  /** The workload's functions that change nothing. */
  readonly reads: readonly string[] | undefined;
  /** Present for a built-in workload. */
  readonly object?: string;
  readonly place?: string | undefined;
  /** Gets each attempt that will be repeated. */
  readonly onRetry?: (outcome: CallOutcome) => void;
}

/** Rejects with ImpossibleStep, but not for anything that the store does. */
export async function makeCall(stage: Stage, request: CallRequest): Promise<CallOutcome> {
  const { f, args, reads, object, place, onRetry } = request;
  const [given, ...rest] = args;
  const nodes = servedNodes(stage, given);
  if (object !== undefined) refuseWrongArguments(object, f, rest);
  const call = callOf(f, rest);
  const taken = stage.reserveKeys(call);
  if (taken !== undefined)
    throw new ImpossibleStep(`the workload has used the key ${shown(taken)}; choose another`);
  const mayRepeat = repeatable.includes(f) || isRead(call, reads);
  for (let attempt = 0; ; attempt++) {
    const node = nodes[attempt % nodes.length] as NodeName;
    const completion = await stage.make({ on: { node }, call, place });
    const outcome = outcomeOf(completion, node);
    if (!Array.isArray(given) || isAnswer(completion) || (outcome.type === 'info' && !mayRepeat))
      return outcome;
    onRetry?.(outcome);
    await stage.sleep(retryPauseMs);
  }
}

function servedNodes({ context, clients }: Stage, given: unknown): readonly NodeName[] {
  const named = parseNodes(given, nodeNames(context.environment));
  const served = named.filter((node) => clients.includes(node));
  if (served.length > 0) return served;
  throw new ImpossibleStep(
    `no client connects to ${named.join(', ')}; clients call ${[...new Set(clients)].join(', ')}`,
  );
}

function callOf(f: string, args: readonly unknown[]): Call {
  const [first] = args;
  const key = typeof first === 'string' ? first : undefined;
  const values = key === undefined ? args : args.slice(1);
  const wrong = values.findIndex((each) => !isJson(each));
  if (wrong !== -1) throw new ImpossibleStep(`its value must be JSON, but is ${shown(values[wrong])}`);
  // The script may change its objects later, but the history must not.
  const value = structuredClone(values.length > 1 ? values : values[0]) as Json | undefined;
  return { f, ...defined({ key, value }) };
}

/** A failed comparison or a held lock is an answer too: another node would say the same. */
function isAnswer({ type, error, found }: Op): boolean {
  return type === 'ok' || found !== undefined || error?.code === 'cas-mismatch' || isAnsweredNo(error);
}

function outcomeOf({ type, value, error, node }: Op, asked: NodeName): CallOutcome {
  return {
    ok: type === 'ok',
    type: type as CallOutcome['type'],
    value: type === 'ok' ? structuredClone(value ?? null) : null,
    node: node ?? asked,
    ...defined({ error }),
  };
}
