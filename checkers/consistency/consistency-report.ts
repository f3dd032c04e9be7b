// Reports what still holds in a non-linearizable history of registers, sets or lists: weaker guarantees, the staleness of
// reads, and whether the nodes converged.

import type { Budget } from '../checker.ts';
import type { ConsistencyReport } from '../consistency-report.ts';
import { type FaultBandLike, faultSpans } from '../faults/fault-spans.ts';
import { nodeFaults } from '../faults/node-faults.ts';
import { groupedDigits } from '../grouped-digits.ts';
import { type GuaranteeVerdict, readAfterWrite } from '../guarantees.ts';
import type { History } from '../history/history.ts';
import { nodesIn } from '../history/nodes.ts';
import { countInvocations } from '../history/operation-kinds.ts';
import { ageStatistics } from './age-statistics.ts';
import { certainWrites } from './certain-writes.ts';
import { checkGuarantees, everyVerdict } from './check-guarantees.ts';
import { convergence } from './convergence.ts';
import { hasReadAfterWrite, objectKind } from './object-kind.ts';
import { type Objects, objectsOf, type RecordingSettings } from './objects.ts';
import { findWrongReads } from './read-after-write.ts';
import { RuleDecider } from './rule-decider.ts';
import { staleReads } from './stale-reads.ts';
import { summarySentences } from './summary-sentences.ts';
import { isLostElement } from './wrong-read.ts';

export interface ReportInput extends RecordingSettings {
  /** The name of the objects' model. */
  readonly model: string;
  readonly isPartial?: boolean | undefined;
  /** Invocations of reads that certainly missed a write. */
  readonly missedWrites?: ReadonlySet<number> | undefined;
  /** A key that is not linearizable. */
  readonly violatedKey?: string | undefined;
  /** Set if a violation is a loss of data: of a write that was acknowledged, or of one that had only been read. */
  readonly loss?: 'acknowledged' | 'read' | undefined;
  /** Whether the data was still gone after another write. */
  readonly isLasting?: boolean;
  /** Whether the history's times are synthetic. */
  readonly isTimeless?: boolean | undefined;
  readonly faults?: readonly FaultBandLike[] | undefined;
}

/** Longer histories would keep the user waiting for seconds. */
const maxOperations = 250_000;
const tooLong: GuaranteeVerdict = {
  verdict: 'unknown',
  reason: `the history has more than ${groupedDigits(maxOperations)} operations; use --consistency LEVEL to check one`,
};

/** Undefined for objects without such guarantees. */
export function consistencyReport(
  history: History,
  {
    model,
    isPartial = false,
    isTimeless = false,
    loss,
    isLasting = false,
    missedWrites,
    violatedKey,
    faults = [],
    ...settings
  }: ReportInput,
  budget: Budget,
): ConsistencyReport | undefined {
  const kind = objectKind(model);
  if (kind === undefined || history.length === 0) return undefined;
  const fate = isLasting ? 'lost' : 'missing';
  if (countInvocations(history) > maxOperations) {
    const guarantees = {
      ...everyVerdict(tooLong),
      ...(hasReadAfterWrite(model) && { [readAfterWrite]: tooLong }),
    };
    const sentences = summarySentences({ guarantees }, loss === 'acknowledged' ? fate : undefined);
    return { summary: sentences.join(' '), guarantees };
  }
  const regular = hasReadAfterWrite(model)
    ? findWrongReads(history, model, settings, budget, violatedKey)
    : undefined;
  const inRealTime = regular && { [readAfterWrite]: verdictOf(regular, isPartial) };
  // The violations that are shown may leave out the acknowledged add of an element that is lost.
  const wrongReads = regular !== undefined && 'wrong' in regular ? regular.wrong : [];
  const hasLostData = loss === 'acknowledged' || (loss === 'read' && wrongReads.some(isLostElement));
  const objects = objectsOf(history, kind, settings);
  if (typeof objects === 'string') {
    if (inRealTime?.[readAfterWrite].verdict === 'holds') {
      const guarantees = { ...everyVerdict({ verdict: 'unknown', reason: objects }), ...inRealTime };
      return { summary: summarySentences({ guarantees }).join(' '), guarantees };
    }
    return {
      summary: `Not linearizable: the results differ from those of a single copy of the data. Weaker guarantees could not be checked, because ${objects}.`,
    };
  }
  const { table, reads } = objects;
  const certain = certainWrites(table, reads);
  const stale = staleReads(history, table, reads, certain, missedWrites);
  const spans = faultSpans(history, faults);
  const healed = Math.max(-1, ...spans.map(({ endIndex }) => endIndex ?? history.length));
  const convergenceResult = convergence(history, table, reads, certain, healed);
  const faultsByNode = nodeFaults(history, faults, nodesIn(history), history.time(history.length - 1));
  const decider = new RuleDecider(budget);
  if (violatedKey !== undefined) decider.suspect(objects, rowsOn(violatedKey, history, objects));
  const parts = {
    guarantees: { ...checkGuarantees(objects, isPartial, decider), ...inRealTime },
    ...(stale.length > 0 && { staleReads: ageStatistics(history, stale, faultsByNode, isTimeless) }),
    ...(!isPartial && !isTimeless && convergenceResult.judged > 0 && { convergence: convergenceResult }),
  };
  return { summary: summarySentences(parts, hasLostData ? fate : undefined).join(' '), ...parts };
}

/** The operations on the key that took effect. */
function rowsOn(key: string, history: History, { table, reads }: Objects): number[] {
  const { columns, dictionary } = history.raw;
  const wanted = dictionary.intern(key);
  const rows: number[] = [];
  for (let t = 0; t < table.size; t++) {
    if (columns.key[table.invoked[t]!] === wanted && reads.committed[t] === 1) rows.push(t);
  }
  return rows;
}

function verdictOf(checked: ReturnType<typeof findWrongReads>, isPartial: boolean): GuaranteeVerdict {
  if ('reason' in checked) return { verdict: 'unknown', reason: checked.reason };
  if (checked.wrong.length > 0) return { verdict: 'broken' };
  if (checked.overtaken?.length)
    return { verdict: 'unknown', reason: 'only overtaken writes with an unknown outcome explain some reads' };
  return isPartial ? { verdict: 'unknown', reason: 'the history is partial' } : { verdict: 'holds' };
}
