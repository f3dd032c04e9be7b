// The errors that versions 0.6.0 and 0.7.0 took to be usual. Only their stored runs are checked with this.

import type { Op } from '../../../checkers/history/operation.ts';
import { groupBy } from '../../core/group-by.ts';
import { isFarMore } from '../checks/stale-replicas.ts';
import { errorKind, isAnswer, isRefusal } from '../laps/call-errors.ts';
import { type Ended, serviceOf } from '../laps/ended-calls.ts';
import { lostSignature } from '../laps/lost-services.ts';

/** An error that occurred once before may recur by chance, but not at this many times its share. */
const maxGrowthOfSingleError = 1.5;

export function errorsAmong(calls: readonly Ended[]): readonly Ended[] {
  return calls.filter((op) => !isAnswer(op));
}

export class UsualErrors {
  readonly #countsByKind = new Map<string, number>();
  /** By signature: its count, and the highest share of a node's calls that got it, once that node had begun to serve. */
  readonly #seen = new Map<string, { readonly count: number; readonly share: number }>();

  /** `later` calls only help to tell the kinds of errors apart. */
  constructor(usual: readonly Ended[], later: readonly Ended[] = []) {
    for (const [kind, errors] of groupBy(errorsAmong([...usual, ...later]), errorKind))
      this.#countsByKind.set(kind, errors.length);
    for (const own of groupBy(usual, serviceOf).values()) {
      const firstAnswer = own.findIndex(isAnswer);
      if (firstAnswer !== -1) this.#learn(own.slice(firstAnswer));
    }
  }

  #learn(served: readonly Ended[]): void {
    for (const [signature, errors] of groupBy(errorsAmong(served), (op) => this.#signatureOf(op))) {
      const { count = 0, share = 0 } = this.#seen.get(signature) ?? {};
      this.#seen.set(signature, {
        count: count + errors.length,
        share: Math.max(share, errors.length / served.length),
      });
    }
  }

  /** Errors that never repeat, because their messages have names or tokens, are one kind. */
  kindOf(op: Op): string {
    const kind = errorKind(op);
    return this.#countsByKind.get(kind) === 1 ? 'various errors' : kind;
  }

  #signatureOf(op: Op): string {
    return lostSignature({ f: op.f, partial: { kind: this.kindOf(op) } });
  }

  /** Whether this many errors like `error` are usual among this many calls. A lap has few calls, so one expected error always is. */
  allows(error: Op, failures: number, calls: number): boolean {
    const seen = this.#seen.get(this.#signatureOf(error));
    if (isRefusal(error)) return !isFarMore((failures - 1) / calls, seen?.share ?? 0);
    if (seen === undefined) return false;
    if (seen.count === 1) return failures === 1 || failures / calls <= maxGrowthOfSingleError * seen.share;
    return !isFarMore((failures - 1) / calls, seen.share);
  }
}
