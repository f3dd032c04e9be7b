// Describes what the laps hold against each node, with its latest error.

import type { LostService } from '../../../checkers/faults/liveness.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { type Service, serviceKey, shareOf, type Tally } from '../../facts/tally.ts';
import { errorKind, errorOf, isRefusal, isTimeout } from '../record/call-errors.ts';
import type { Ended } from '../record/ended-calls.ts';
import type { Lap } from '../record/timeline.ts';
import type { Rise, Shortfall } from './compare-laps.ts';
import { hasRisen } from './compare-shares.ts';
import type { ReadCall } from './read-laps.ts';

/** A service that fails in part has a `rise`. */
export type Loss = LostService & { readonly rise?: Rise };

export function lossesOf(
  { silent, rises }: Shortfall,
  calls: readonly ReadCall[],
  lap: Lap,
  plan: JudgedPlan,
): readonly Loss[] {
  const errorsOf = (service: Service): readonly ReadCall[] =>
    calls.filter((each) => each.error !== undefined && serviceKey(each) === serviceKey(service));
  const losses: Loss[] = silent.map((service) => {
    const { op, node } = errorsOf(service).at(-1) as ReadCall;
    return silentService({ ...op, node }, lap, plan);
  });
  for (const rise of rises) {
    const kind = rise.error;
    for (const service of blamedFor(rise)) {
      const errors = errorsOf(service);
      const { op, node } = errors.findLast(({ error }) => error === kind) as ReadCall;
      const timedOut = errors.some((each) => isTimeout(each.op)) && { hasTimedOut: true as const };
      losses.push({
        ...lostService({ ...op, node }, lap),
        partial: { failures: service.errors[kind] ?? 0, calls: service.calls, kind, ...timedOut },
        rise,
      });
    }
  }
  return losses;
}

/** A healthy node may get the same error as a broken one, but far less often. */
function blamedFor({ error, sample }: Rise): Tally {
  const affected = sample.filter(({ errors }) => error in errors);
  return affected.filter((each) => !hasRisen(shareOf(affected, error), shareOf([each], error)));
}

function silentService(last: Ended, lap: Lap, plan: JudgedPlan): LostService {
  return { ...lostService(last, lap), ...(isDeclined(last, plan) && { refusal: errorKind(last) }) };
}

function lostService(op: Ended, { isLate }: Lap): LostService {
  return { node: op.node, f: op.f, ...(!isTimeout(op) && { error: errorOf(op) }), ...(isLate && { isLate }) };
}

/** An application may refuse an action by its own rules, as when stock has run out. A store has no such reason to refuse a write. */
export function isDeclined(op: Op, plan: JudgedPlan): boolean {
  return plan.checker?.checker === 'actions' && isRefusal(op);
}

type Signed = Pick<LostService, 'f' | 'refusal'> & { readonly partial?: { readonly kind: string } };

export function lostSignature({ f, partial, refusal }: Signed): string {
  if (refusal !== undefined) return `"${f}" is always refused: ${refusal}`;
  return partial === undefined ? `"${f}" is no longer served` : `"${f}" fails: ${partial.kind}`;
}
