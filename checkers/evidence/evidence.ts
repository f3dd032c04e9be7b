// The one rule for when a history without a violation shows anything: a read must have been able to show a write. Each checker
// counts its own writes and reads.

import type { CheckResult } from '../checker.ts';
import { groupedDigits } from '../grouped-digits.ts';
import { list } from '../linearizability/explain/describe-operation.ts';
import { plural } from '../plural.ts';

export interface WriteCounts {
  readonly acknowledged: number;
  /** The acknowledged writes that no later successful read could have shown. */
  readonly unchecked: number;
  /** Whether a result proves that the store kept a write, such as one whose reply was lost. Matters only if no other was checked. */
  readonly showsWrite?: () => boolean;
  /** A delete was acknowledged, so that empty results are correct for a store that keeps nothing. */
  readonly hasDelete?: boolean;
  /** The unchecked writes that a failed read would have checked. */
  readonly missed?: number;
  /** The workload rests on a read after the last write. */
  readonly needsFinalRead?: boolean | undefined;
  /** In a check of convergence: the nodes or clients whose final state is unknown. */
  readonly withoutFinalRead?: readonly string[];
}

export const noAcknowledgedWrite = 'no write was acknowledged';

const maxNamed = 5;

/** Makes a valid result unknown if it rests on too few writes, and otherwise adds the number of unchecked writes. */
export function requireEvidence(result: CheckResult, count: () => WriteCounts): CheckResult {
  if (result.validity !== 'valid') return result;
  const {
    acknowledged,
    unchecked,
    missed = 0,
    needsFinalRead = false,
    showsWrite,
    hasDelete,
    withoutFinalRead = [],
  } = count();
  const unknown = (summary: string): CheckResult => ({ ...result, validity: 'unknown', summary });
  if (acknowledged === unchecked && showsWrite?.() !== true) {
    const reason =
      acknowledged === 0
        ? noAcknowledgedWrite
        : `no successful read followed ${plural(unchecked, 'acknowledged write')}`;
    return unknown(`nothing to check: ${reason}`);
  }
  if (hasDelete === true && showsWrite?.() !== true)
    return unknown('nothing to check: no read found any data, which the deletes explain');
  if (withoutFinalRead.length > 0) {
    const more = withoutFinalRead.length - maxNamed;
    const names = more > 0 ? [...withoutFinalRead.slice(0, maxNamed), `${more} more`] : withoutFinalRead;
    return unknown(`convergence was not shown: no final read succeeded for ${list(names)}`);
  }
  if (unchecked === 0) return result;
  if (2 * unchecked > acknowledged && (needsFinalRead || 2 * missed > unchecked)) {
    const cause = needsFinalRead ? 'no final read succeeded after them' : 'later reads failed';
    const share = `${groupedDigits(unchecked)} of ${plural(acknowledged, 'acknowledged write')}`;
    return unknown(`too little was checked: no read could have shown ${share}, because ${cause}`);
  }
  return {
    ...result,
    uncheckedWrites: unchecked,
    ...(missed > 0 && { afterFailedReads: { unchecked: missed, acknowledged } }),
  };
}

/** What a valid result leaves open because reads failed, as a clause that can stand alone. */
export function failedReadsText({ validity, afterFailedReads }: CheckResult): string | undefined {
  if (validity !== 'valid' || afterFailedReads === undefined) return undefined;
  const { unchecked, acknowledged } = afterFailedReads;
  return `a failed read left ${groupedDigits(unchecked)} of ${plural(acknowledged, 'acknowledged write')} unchecked`;
}
