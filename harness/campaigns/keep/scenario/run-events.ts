// What led to a run's violation, in order of time: faults, heals, elections, and the calls that prove it.

import type { Counterexample } from '../../../../checkers/counterexample.ts';
import {
  affectedTargets,
  callBegunBy,
  type FaultCall,
  type FaultSpan,
  faultSpans,
  isStorm,
} from '../../../../checkers/faults/fault-spans.ts';
import type { Trigger } from '../../../../checkers/faults/trigger.ts';
import type { Call } from '../../../../checkers/history/operation.ts';
import { isJsonObject, type Json } from '../../../../checkers/json.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { appliedAmounts } from '../../../nemesis/clock/clock-amounts.ts';
import { faultTraits } from '../../../nemesis/registry.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { provingIds, toOperations } from '../../why/violation-scripts.ts';

const independentCalls = ['read', 'write', 'cas', 'delete', 'add', 'get', 'put', 'append'];

/** For each node, the senders that it does not hear. */
export type Grudge = Readonly<Record<string, readonly string[]>>;

export interface FaultEvent {
  readonly kind: 'fault' | 'heal';
  readonly atMs: number;
  /** The fault's name, such as `power`. */
  readonly fault: string;
  /** The call, such as `power-off`. */
  readonly f: string;
  /** Empty if the call names no nodes. */
  readonly nodes: readonly string[];
  readonly grudge?: Grudge;
  /** A target such as `leader`, for a call that names no nodes. */
  readonly word?: string;
  readonly options?: Readonly<Record<string, Json>>;
  /** The message that `hold` has caught. */
  readonly held?: Trigger;
}

/** The faults and heals of the same time follow it at once. */
export interface TriggerEvent {
  readonly kind: 'trigger';
  readonly atMs: number;
  readonly trigger: Trigger;
}

export interface ElectionEvent {
  readonly kind: 'election';
  readonly atMs: number;
  readonly node: string;
}

export interface CallEvent {
  readonly kind: 'call';
  readonly atMs: number;
  readonly endMs: number;
  readonly node: string;
  readonly call: Call;
  /** It was acknowledged, and only prepares the violation. */
  readonly isSetup: boolean;
}

export type RunEvent = FaultEvent | TriggerEvent | ElectionEvent | CallEvent;

/** The faults that began by `lastStartMs`, each with its heal, which comes at `endMs` at the latest. */
export function faultEvents(run: TestRun, lastStartMs: number, endMs: number): readonly FaultEvent[] {
  const spans = faultSpans(run.history, run.plan.faults).filter(
    (span) => !isStorm(span) && span.struckAt <= lastStartMs * nanosPerMs,
  );
  return spans.flatMap((span) => [...injectionsOf(run, span), ...healsOf(run, span, endMs)]);
}

export function triggerEvents({ history, plan }: TestRun, lastMs: number): readonly TriggerEvent[] {
  return faultSpans(history, plan.faults).flatMap(({ struckAt, outcome: { evidence } }) => {
    const [{ trigger, held }, atMs] = [evidence, struckAt / nanosPerMs];
    return trigger === undefined || held !== undefined || atMs > lastMs
      ? []
      : { kind: 'trigger', atMs, trigger };
  });
}

function injectionsOf({ history }: TestRun, span: FaultSpan): readonly FaultEvent[] {
  const { fault, struckAt, startIndex, value, outcome } = span;
  const f = callBegunBy(history.f(startIndex)) ?? history.f(startIndex);
  const event = { kind: 'fault', atMs: struckAt / nanosPerMs, fault, f, nodes: [] } as const;
  const { grudge, program, force, held } = outcome.evidence;
  if (held !== undefined) return [{ ...event, nodes: [held.node], held }];
  if (fault === 'partition' && grudge !== undefined) return [{ ...event, grudge }];
  if (!hitsNodes(fault)) return [{ ...event, ...targetsOf(value) }];
  const amounts = appliedAmounts(outcome.evidence) as readonly { readonly targets: readonly string[] }[];
  if (amounts.length > 0)
    return amounts.map(({ targets, ...options }) => ({ ...event, nodes: targets, options }));
  return [{ ...event, nodes: affectedTargets(outcome) ?? [], options: defined({ program, force }) }];
}

/** A fault between groups of nodes hits all links of the first group instead, since a verb takes no groups. */
function targetsOf(value: Json | undefined): Partial<Pick<FaultEvent, 'word' | 'nodes'>> {
  const { targets = value } = isJsonObject(value) ? value : {};
  if (typeof targets === 'string') return { word: targets };
  if (!Array.isArray(targets)) return {};
  const nodes: readonly Json[] = Array.isArray(targets[0]) ? targets[0] : targets;
  return { nodes: nodes.filter((node) => typeof node === 'string') };
}

function healsOf({ history, plan }: TestRun, span: FaultSpan, endMs: number): readonly FaultEvent[] {
  const { fault, parts } = span;
  const f = plan.faults.find(({ name }) => name === fault)?.to[0];
  if (f === undefined) return [];
  // Another fault's heal may have restarted a node first.
  const timeOf = (call: FaultCall | undefined): number =>
    call === undefined ? Infinity : history.time(call.index) / nanosPerMs;
  const byTime = Map.groupBy(parts, ({ heal, recovery }) => Math.min(endMs, timeOf(heal), timeOf(recovery)));
  return [...byTime].map(([atMs, healed]) => ({
    kind: 'heal',
    atMs,
    fault,
    f,
    nodes: hitsNodes(fault) ? healed.flatMap(({ nodes }) => nodes) : [],
  }));
}

function hitsNodes(fault: string): boolean {
  return ['nodes', 'processes'].includes(faultTraits(fault).targets);
}

/** Empty if the store does not say who leads. */
export function electionEvents({ watched }: TestRun): readonly ElectionEvent[] {
  return (watched?.leaders ?? []).flatMap(({ time, node, term }) =>
    node === undefined || term === undefined ? [] : { kind: 'election', atMs: time / nanosPerMs, node },
  );
}

/**
 * The calls on the violation's key that prove it, up to the wrong result. Final reads follow a scenario anyway. Empty unless each
 * call makes sense whatever became of the others, since a fixed store may refuse any of them.
 */
export function callEvents(run: TestRun, found: Counterexample): readonly CallEvent[] {
  const { history, plan } = run;
  const ids = provingIds(history, found).filter((id) => id <= found.culprit && history.key(id) === found.key);
  if (found.key === undefined || !ids.every((id) => independentCalls.includes(history.f(id)))) return [];
  // The scenario's key is new, so it needs no delete.
  const first = ids.findIndex((id) => history.f(id) !== 'delete');
  return ids.slice(first).flatMap((id) => {
    const end = history.op(Math.max(id, history.partner(id)));
    return toOperations(run, found, [id]).map(({ atMs, tookMs, thread: _thread, ...call }) => ({
      kind: 'call' as const,
      atMs,
      endMs: atMs + tookMs,
      node: end.node ?? plan.nodes[0] ?? '',
      call,
      isSetup: end.type === 'ok' && id !== found.culprit,
    }));
  });
}
