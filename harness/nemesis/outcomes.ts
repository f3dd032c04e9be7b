// Builds the outcome of a fault's call, which the history records. Pure.

import type { Json } from '../../checkers/json.ts';
import { quotes } from '../../checkers/wording.ts';
import type { NodeName } from '../core/environment.ts';
import type { FaultEvidence } from './fault-evidence.ts';
import type { FaultOutcome } from './nemesis.ts';

/** Named observations for a fault's evidence. */
export type Details = { readonly [what: string]: Json };

export function failed(reason: string, evidence: FaultEvidence = {}): FaultOutcome {
  return { status: 'failed', reason, evidence };
}

export function skipped(reason: string, evidence: FaultEvidence = {}): FaultOutcome {
  return { status: 'skipped', reason, evidence };
}

export interface NodeOutcome {
  readonly status: FaultOutcome['status'];
  readonly reason?: string;
  readonly [what: string]: Json | undefined;
}

/** Failed if it failed on any node, otherwise applied if it was applied on any, otherwise skipped. */
export function joinOutcomes(
  outcomes: readonly (readonly [NodeName, NodeOutcome])[],
): Pick<FaultOutcome, 'status' | 'reason'> {
  const isSeen = (wanted: FaultOutcome['status']) => outcomes.some(([, { status }]) => status === wanted);
  const status = isSeen('failed') ? 'failed' : isSeen('applied') ? 'applied' : 'skipped';
  return status === 'applied' ? { status } : { status, reason: joinReasons(outcomes, status) };
}

export function joinReasons(
  outcomes: readonly (readonly [NodeName, NodeOutcome])[],
  wanted: FaultOutcome['status'],
): string {
  const some = outcomes.filter(([, { status }]) => status === wanted);
  // An environment's error already names its node.
  const named = some.map(([name, { reason = wanted }]) =>
    quotes(reason, `${name}: `) ? reason : `${name}: ${reason}`,
  );
  return named.join('; ') || 'no node was chosen';
}
