// The one rule for acknowledged writes that final reads lack, on all nodes or on some. Below linearizability, any single read may be
// stale, so no consistency level notices a loss, or a replica that has stopped following.

import type { Checkpoint } from '../budget/checkpoint.ts';
import type { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import type { Json } from '../json.ts';
import { pushTo } from '../push-to.ts';
import { AcknowledgedWrites, type MissingWrite, type ReadOptions } from '../transactions/missing-writes.ts';
import { type DataKind, type FinalReads, transactionsOf } from './final-reads.ts';

/** A single failure may be bad luck, and a node that has served may only be shedding load. */
const minRefusals = { withoutSuccess: 2, afterSuccess: 10 };

export function refusesReads(own: readonly Op[]): boolean {
  const last = own.findLastIndex(({ type }) => type === 'ok');
  return own.length - 1 - last >= (last === -1 ? minRefusals.withoutSuccess : minRefusals.afterSuccess);
}

export interface OwedWrite extends MissingWrite {
  /** Another node's final read shows it. */
  readonly isElsewhere: boolean;
}

/**
 * Returns a function that gives the writes that some of the `final` completions lack, or have not read. All calls are transactions.
 * Replicas may agree on an older value of a register, as when the last write wins by a skewed clock, so that is not owed.
 */
export function owedWrites(
  writes: AcknowledgedWrites,
  final: readonly Op[],
  options: ReadOptions = {},
): (own: readonly Op[]) => readonly OwedWrite[] {
  const nowhere = new Map(writes.missingFrom(final, options).map((missing) => [missing.write, missing]));
  return (own) => {
    const owed: OwedWrite[] = [];
    for (const missing of writes.missingFrom(own, options)) {
      const isElsewhere = !nowhere.has(missing.write);
      const isRegister = missing.writer.f === 'write' || missing.writer.f === 'cas';
      // If other nodes have found nothing, only a read on this one can show whether the write is lost.
      const { isUnwritten } = missing.read ?? nowhere.get(missing.write)?.read ?? {};
      if (isElsewhere || !isRegister || isUnwritten) owed.push({ ...missing, isElsewhere });
    }
    return owed;
  };
}

/** A write that a final read of its key lacks. */
export type LackedWrite = Required<OwedWrite>;

export interface StaleNode {
  readonly node: string;
  readonly missing: readonly LackedWrite[];
}

export interface FinalState {
  /** The number of acknowledged writes. */
  readonly writes: number;
  /** The writes that no node has shown. */
  readonly lost: readonly LackedWrite[];
  /** The nodes that serve reads and lack writes, including the lost ones. */
  readonly staleNodes: readonly StaleNode[];
}

export interface FinalStateOptions {
  readonly kind: DataKind;
  /** The value of a register that was never written. */
  readonly initial?: Json | undefined;
  readonly checkpoint?: Checkpoint;
}

/** The history must have only the calls of its kind. */
export function finalStateOf(history: History, final: FinalReads, options: FinalStateOptions): FinalState {
  const { kind, initial, checkpoint = () => {} } = options;
  const writes = new AcknowledgedWrites(transactionsOf(history, kind, 0, checkpoint), final.start);
  const completions: Op[] = [];
  const byNode = new Map<string, Op[]>();
  for (const op of transactionsOf(history, kind, final.start, checkpoint)) {
    if (op.type === 'invoke') continue;
    completions.push(op);
    if (op.node !== undefined) pushTo(byNode, op.node, op);
  }
  const owedBy = owedWrites(writes, completions, { isFinal: final.isFinal, initial, checkpoint });
  const lackedBy = (own: readonly Op[]) => owedBy(own).filter((each): each is LackedWrite => !!each.read);
  const staleNodes: StaleNode[] = [];
  for (const node of [...byNode.keys()].sort()) {
    const own = byNode.get(node) ?? [];
    const missing = refusesReads(own) ? [] : lackedBy(own);
    if (missing.length > 0) staleNodes.push({ node, missing });
  }
  return { writes: writes.count, lost: lackedBy(completions), staleNodes };
}
