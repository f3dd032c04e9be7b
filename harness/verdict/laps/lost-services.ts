// Describes what the laps hold against each node, with its latest error.

import type { LostService } from '../../../checkers/faults/liveness.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import { type Service, serviceKey } from '../../facts/tally.ts';
import type { Lap } from '../timeline.ts';
import { errorKind, errorOf, isRefusal, isTimeout } from './call-errors.ts';
import type { Ended } from './ended-calls.ts';
import { isSameService } from './lap-series.ts';
import type { ReadCall } from './read-laps.ts';
import { blamedFor } from './rises.ts';
import type { Weighing } from './weigh-laps.ts';

/** `rises` are those in which a service that fails in part has its part. */
export type Loss = LostService & { readonly rises?: Weighing['rises'] };

/** Whether the warm-up had too few calls to show that anything is wrong. */
export function isOpen({ rises }: Pick<Loss, 'rises'>): boolean {
  return rises?.every(({ isProven }) => !isProven) === true;
}

export function lossesOf(
  { silences, rises }: Weighing,
  calls: readonly ReadCall[],
  sample: Lap,
  plan: JudgedPlan,
): readonly Loss[] {
  const errorsOf = (service: Service): readonly ReadCall[] =>
    calls.filter((each) => each.error !== undefined && isSameService(each, service));
  const losses: Loss[] = silences.map((service) => {
    const { op, node } = errorsOf(service).at(-1) as ReadCall;
    return silentService({ ...op, node }, sample, plan);
  });
  for (const [kind, ofError] of Map.groupBy(rises, ({ error }) => error)) {
    const blamed = new Map(ofError.flatMap(blamedFor).map((service) => [serviceKey(service), service]));
    for (const service of blamed.values()) {
      const errors = errorsOf(service).filter(({ op }) => op.index >= sample.from);
      const { op, node } = errors.findLast(({ error }) => error === kind) as ReadCall;
      const timedOut = errors.some((each) => isTimeout(each.op)) && { hasTimedOut: true as const };
      losses.push({
        ...lostService({ ...op, node }, sample),
        partial: { failures: service.errors[kind] ?? 0, calls: service.calls, kind, ...timedOut },
        rises: ofError.filter((rise) => blamedFor(rise).includes(service)),
      });
    }
  }
  return losses;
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
