// One sentence for each fault of a run: what it did, and when it ended. The probes' measurements stay in the history.

import { callBegunBy, type FaultSpan, faultCalls, faultSpans } from '../../../checkers/faults/fault-spans.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { momentText } from '../../../checkers/time-text.ts';
import { burstCall } from '../../../harness/facts/storm-conditions.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { safeLine } from '../../text/safe-text.ts';
import { asSentence } from '../violation/describe-violation.ts';
import { type FaultAction, faultActions } from './fault-history.ts';
import { groupByHeal, placeText } from './fault-steps.ts';
import { attemptText, faultWords } from './fault-words.ts';

export interface LoggedFault extends FaultAction {
  readonly sentence: string;
}

const maxReasonLength = 300;

/** By time. A heal or a wait gets an entry of its own only if it went wrong. */
export function nemesisLog(run: TestRun): readonly LoggedFault[] {
  const { history, plan } = run;
  const spans = new Map(faultSpans(history, plan.faults).map((span) => [span.appliedIndex, span]));
  return faultActions(history, plan.faults)
    .filter((action) => !isRoutine(action))
    .map((action) => {
      const span = spans.get(history.partner(action.index));
      const deed = span === undefined ? callText(action, run) : faultText(span, run);
      const sentence = asSentence(safeLine(deed + reasonText(action, span !== undefined)));
      return { ...action, from: span?.struckAt ?? action.from, sentence };
    })
    .sort((a, b) => a.from - b.from);
}

function isRoutine({ f, kind, status }: FaultAction): boolean {
  if (f === 'phase' || f === burstCall) return true;
  if (kind === 'harm' || status === 'failed' || status === 'unknown') return false;
  return kind === 'heal' || callBegunBy(f) !== undefined || /^(?:await|settle)-/.test(f);
}

function faultText(span: FaultSpan, run: TestRun): string {
  const { history, plan } = run;
  const calls = faultCalls(history);
  const words = faultWords(history.f(span.appliedIndex), span.fault, span.outcome);
  const { harm, next = [], selfHeal } = words;
  const injections = plan.faults.find(({ name }) => name === span.fault)?.from ?? [];
  const heals = [...groupByHeal(span, words)].flatMap(([{ f, completion, outcome }, healed]) => {
    const text = injections.includes(f) ? `switch to the next ${span.fault}` : words.heal(healed, outcome);
    return text === undefined ? [] : `${text} at ${momentText(history.time(completion), 2)}`;
  });
  const injected = harm + placeText(span, calls, run) + sideEffectText(span);
  return [injected, ...next, ...(selfHeal ? [selfHeal.text] : []), ...heals].join(', then ');
}

function sideEffectText({ outcome: { evidence } }: FaultSpan): string {
  const { nodes = {}, clients = [] } = evidence;
  const losers = Object.keys(nodes).filter((node) => nodes[node]?.lost?.length);
  if (losers.length > 0) return ` (which drops unsynced data on ${list(losers)})`;
  return clients.length === 0 ? '' : ` (clients cannot reach ${list(clients)} either)`;
}

/** For a call that injected no known fault. */
function callText({ f, index, kind, band, target }: FaultAction, { history }: TestRun): string {
  if (band === undefined) return `call "${f}"${target === '' ? '' : ` (${target})`}`;
  if (kind === 'heal') return `try to heal the fault "${band.name}"`;
  const call = faultCalls(history).find(({ completion }) => completion === history.partner(index));
  return attemptText(
    f,
    band.name,
    call?.outcome ?? { status: 'skipped', evidence: {} },
    history.value(index),
  );
}

function reasonText({ status, reason }: FaultAction, wasInjected: boolean): string {
  if (reason === '' || status === 'applied') return '';
  const text =
    reason.length <= maxReasonLength
      ? reason
      : `${reason.slice(0, maxReasonLength).replace(/\s+\S*$/, '')} …`;
  return wasInjected ? ` (the fault had no effect: ${text})` : ` (${text})`;
}
