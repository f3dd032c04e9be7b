// Describes how to reproduce a violation in one sentence, without jargon: "cut n1 from n2 and n3 while n1 leads, write at
// n2, read at n1: a stale read".

import type { Counterexample, ViolationShape } from '../../checkers/counterexample.ts';
import {
  affectedTargets,
  type FaultCall,
  type FaultSpan,
  faultCalls,
  faultSpans,
  hadBegun,
  phases,
} from '../../checkers/faults/fault-spans.ts';
import { rarePlacesIn } from '../../checkers/faults/rare-places.ts';
import type { History } from '../../checkers/history/history.ts';
import type { Operation } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import { isJsonObject } from '../../checkers/json.ts';
import { list } from '../../checkers/linearizability/explain/describe-operation.ts';
import { pushTo } from '../../checkers/push-to.ts';
import type { TestRun } from '../../harness/run/finished-run.ts';
import { safeLine, shortened } from '../text/safe-text.ts';
import { timelinesOf } from './node-timelines.ts';
import { writersOf } from './open-writers.ts';

interface Step {
  /** Nanoseconds since the start of the run. */
  readonly at: number;
  readonly text: string;
}

const maxOperations = 6;
const maxFaults = 4;
const maxPlaces = 3;
/** A fault of this length may matter because it outlasts a timer. */
const minNotableSeconds = 10;

/**
 * Describes the faults and operations that led to the violation, in chronological order, and then the violation itself.
 * Faults that ended before `since` are omitted; by default, those that ended before the violation's first operation.
 */
export function causeSentence(
  run: TestRun,
  counterexample: Counterexample,
  since = counterexample.from,
): string {
  const steps = [...faultSteps(run, counterexample, since), ...operationSteps(run, counterexample)];
  return `${stepsText(steps)}: ${violationNoun(counterexample)}`;
}

/** For a violation without operations, such as a crash: the faults up to `until`, and then the checker's sentence. */
export function faultsSentence(run: TestRun, until: number, violation: string): string {
  const { history, plan } = run;
  const recovery = phases(history).find(({ name }) => name === 'recovery')?.time ?? Infinity;
  const spans = faultSpans(history, plan.faults);
  // Without a time, a heal at the end of the run may have come after the violation.
  const to = until === Infinity && spans.length > 0 ? recovery : until;
  return `${stepsText(faultSteps(run, { operations: [], to }, 0)) || 'without any fault'}: ${violation}`;
}

function stepsText(steps: readonly Step[]): string {
  const texts = steps.toSorted((a, b) => a.at - b.at).map(({ text }) => text);
  return withoutRepetition(texts.filter((text, i) => text !== texts[i - 1])).join(', ');
}

/** Collapses a repeated pair of steps, such as a kill and a restart, into one with a count. */
function withoutRepetition(steps: readonly string[]): readonly string[] {
  const shown: string[] = [];
  for (let at = 0; at < steps.length; ) {
    const [one, two] = [steps[at], steps[at + 1]];
    let times = 1;
    while (steps[at + 2 * times] === one && steps[at + 2 * times + 1] === two) times++;
    if (times === 1) shown.push(steps[at++] ?? '');
    else {
      shown.push(`${one} and ${two} (${times} times)`);
      at += 2 * times;
    }
  }
  return shown;
}

function faultSteps(
  run: TestRun,
  { operations, to: until }: Pick<Counterexample, 'operations' | 'to'>,
  since: number,
): readonly Step[] {
  const { history, plan } = run;
  const strips = timelinesOf(run);
  const leads = (node: string, at: number): boolean =>
    strips.some((strip) => strip.node === node && strip.leads.some(({ from, to }) => from <= at && at < to));
  const all = faultSpans(history, plan.faults).filter(({ from, to }) => from <= until && to >= since);
  const spans = all.length <= maxFaults + 1 ? all : all.slice(-maxFaults);
  const replacedBy = (span: FaultSpan) => spans.find(({ startIndex }) => startIndex === span.healIndex);
  const replacing = new Set(spans.map(replacedBy));
  const calls = faultCalls(history);
  const steps = spans.flatMap((span): Step[] => {
    const { nodes, harm, heal, isCut = false } = describeFault(span);
    const affectsAllNodes = nodes.length === plan.nodes.length;
    const leader = affectsAllNodes ? undefined : nodes.find((node) => leads(node, span.from));
    const subject = nodes.length === 1 && !isCut ? 'it' : leader;
    const role = leader === undefined ? '' : ` while ${subject} leads`;
    const instead = replacing.has(span) ? ' instead' : '';
    const text = safeLine(harm + instead + role + placeText(span, calls, run));
    const injected = { at: beganAt(history, span, nodes, operations), text };
    if (replacedBy(span) !== undefined) return [injected];
    const heals = [...healsOf(span, nodes, calls)].map(([index, healed]) => ({
      at: history.time(index),
      text: safeLine(heal(healed)) + lengthText(history.time(index) - span.from),
    }));
    return [injected, ...heals.filter(({ at }) => at < until)];
  });
  const omitted = all.length - spans.length;
  const others = omitted === 0 ? [] : [{ at: all[0]?.from ?? 0, text: `${omitted} other faults` }];
  return [...others, ...steps, ...unconfirmedSteps(run, calls, since, until)];
}

function lengthText(nanos: number): string {
  const seconds = nanos / 1e9;
  return seconds < minNotableSeconds ? '' : ` after ${Math.round(seconds)} s`;
}

/** The moment that the fault was timed for, as a clause with a leading space; empty if there was none. */
function placeText(span: FaultSpan, calls: readonly FaultCall[], { heldAtEnd = [] }: TestRun): string {
  if (span.outcome.evidence['replyInFlight'] !== undefined) return ' between a request and its reply';
  const [reached] = rarePlacesIn(span.outcome.evidence);
  if (reached !== undefined) return ` as it reaches ${reached}`;
  const heal = calls.find(({ index }) => index === span.healIndex);
  const held =
    heal === undefined && span.fault === 'slow-thread' ? heldAtEnd : rarePlacesIn(heal?.outcome.evidence);
  const shown = held.length > maxPlaces ? [...held.slice(-maxPlaces), 'other places'] : held;
  return held.length === 0 ? '' : ` (in ${list(shown)})`;
}

/** The injections that began and were never confirmed, often because the violation itself ended the run. */
function unconfirmedSteps(
  { history, plan }: TestRun,
  calls: readonly FaultCall[],
  since: number,
  until: number,
): readonly Step[] {
  return calls
    .filter(
      (call) =>
        hadBegun(history, call) &&
        history.time(call.index) <= until &&
        history.time(call.completion) >= since,
    )
    .flatMap(({ f, index }) => {
      const band = plan.faults.find(({ from }) => from.includes(f));
      if (band === undefined) return [];
      return {
        at: history.time(index),
        text: safeLine(`begin ${band.name}${f.includes(band.name) ? '' : ` (${f})`}`),
      };
    })
    .slice(-maxFaults);
}

/** By the invocation of a heal, the nodes that it restored. Another fault's heal may restart or resume a node before its own does. */
function healsOf(
  span: FaultSpan,
  nodes: readonly string[],
  calls: readonly FaultCall[],
): ReadonlyMap<number, readonly string[]> {
  const { fault, appliedIndex, healIndex } = span;
  if (nodes.length === 0 || !Object.hasOwn(verbs, fault))
    return new Map(healIndex === undefined ? [] : [[healIndex, nodes]]);
  const heals = new Map<number, string[]>();
  for (const node of nodes) {
    const index = calls.find((call) => call.completion > appliedIndex && revives(call, node))?.index;
    const first = Math.min(index ?? Infinity, healIndex ?? Infinity);
    if (first !== Infinity) pushTo(heals, first, node);
  }
  return heals;
}

function revives({ outcome: { evidence } }: FaultCall, node: string): boolean {
  const seen = isJsonObject(evidence['nodes']) ? evidence['nodes'][node] : undefined;
  return (
    isJsonObject(seen) &&
    seen.status === 'applied' &&
    seen.now === 'running' &&
    (seen.was === 'dead' || seen.was === 'paused')
  );
}

/**
 * When a fault took effect. A partition acts before it is verified; other faults began after the node's last
 * response.
 */
function beganAt(
  history: History,
  { from, appliedIndex, outcome }: FaultSpan,
  nodes: readonly string[],
  operations: readonly Operation[],
): number {
  if (outcome.evidence['grudge'] !== undefined) return from;
  const answered = operations
    .filter(
      ({ node, completedAt }) => completedAt < appliedIndex && node !== undefined && nodes.includes(node),
    )
    .map(({ completedAt }) => history.time(completedAt) + 1);
  return Math.max(from, ...answered);
}

const verbs: Readonly<Record<string, readonly [harm: string, heal: string]>> = {
  kill: ['kill', 'restart'],
  terminate: ['terminate', 'restart'],
  pause: ['pause', 'resume'],
  freeze: ['freeze', 'thaw'],
  power: ['cut the power of', 'restart'],
};

function describeFault({ fault, outcome }: FaultSpan): {
  /** The nodes that the fault singles out. */
  readonly nodes: readonly string[];
  readonly harm: string;
  /** `harm` also names the nodes on the other side. */
  readonly isCut?: boolean;
  readonly heal: (nodes: readonly string[]) => string;
} {
  const { grudge, program } = outcome.evidence;
  const cut = sidesOf(grudge);
  if (cut !== undefined) {
    const [alone, others] = cut;
    return {
      nodes: alone,
      isCut: true,
      harm: `cut ${list(alone)} from ${list(others)}`,
      heal: () => 'heal the network',
    };
  }
  if (isJsonObject(grudge)) {
    const blockedLinks = Object.entries(grudge).map(([to, from]) => `${list(textsOf(from))} to ${to}`);
    return {
      nodes: [],
      harm: `cut the links from ${blockedLinks.join(' and from ')}`,
      heal: () => 'heal the network',
    };
  }
  const nodes = textsOf(affectedTargets(outcome));
  const target = (names: readonly string[]): string =>
    typeof program === 'string' ? `${program} on ${list(names)}` : list(names);
  const [harm, heal] = verbs[fault] ?? [];
  if (harm !== undefined && nodes.length > 0)
    return { nodes, harm: `${harm} ${target(nodes)}`, heal: (healed) => `${heal} ${target(healed)}` };
  const where = nodes.length === 0 ? '' : ` on ${list(nodes)}`;
  return { nodes, harm: `${fault}${where}`, heal: () => `end ${fault}` };
}

/** The two sides of a partition that cuts all links between them, the smaller one first; undefined for other shapes. */
function sidesOf(grudge: Json | undefined): readonly [readonly string[], readonly string[]] | undefined {
  if (!isJsonObject(grudge)) return undefined;
  const senders = new Map(Object.entries(grudge).map(([to, from]) => [to, textsOf(from).toSorted()]));
  const [first = []] = senders.values();
  const second = senders.get(first[0] ?? '') ?? [];
  const sides = first.length <= second.length ? ([first, second] as const) : ([second, first] as const);
  const isComplete = [...senders].every(([to, from]) =>
    sides.some((side, i) => side.includes(to) && from.join() === sides[1 - i]?.join()),
  );
  return isComplete && senders.size === first.length + second.length ? sides : undefined;
}

function textsOf(names: Json | undefined): readonly string[] {
  return Array.isArray(names) ? names.filter((name) => typeof name === 'string') : [];
}

function operationSteps({ history }: TestRun, counterexample: Counterexample): readonly Step[] {
  const operations = neededOperations(history, counterexample);
  const shown = operations.slice(-maxOperations).map((operation) => ({
    // An operation that overlaps the start of a fault usually completed under it.
    at: history.time(operation.completedAt === Infinity ? operation.invokedAt : operation.completedAt),
    text: `${shortened(safeLine(operation.call.f), 40)} at ${operation.node ?? `client ${operation.process}`}`,
  }));
  const omitted = operations.length - shown.length;
  return omitted === 0 ? shown : [{ at: shown[0]?.at ?? 0, text: `${omitted} other operations` }, ...shown];
}

/** Reads alone explain nothing, so the writes that they observed are added. */
function neededOperations(history: History, counterexample: Counterexample): readonly Operation[] {
  const { operations } = counterexample;
  if (operations.some(({ call }) => call.f !== 'read')) return operations;
  const writers = [...writersOf(counterexample, history).keys()].map((id) => history.operation(id));
  return [...writers.filter((writer) => writer !== undefined), ...operations];
}

/** Plainer words for the violations that mean the same for every object. */
const nouns: Partial<Record<ViolationShape, string>> = {
  'stale-read': 'a stale read',
  'lost-write': 'an acknowledged write is lost',
  'failed-took-effect': 'an operation that was reported as failed took effect',
  'reads-backwards': 'a later read returns an older value',
};

function violationNoun({ shape, title, evidence, mayBeLost }: Counterexample): string {
  if (shape === 'cycle' && evidence?.kind === 'cycle')
    return `the transactions contradict each other (${safeLine(evidence.anomaly)})`;
  if (shape === 'stale-read' && mayBeLost === true) return 'a stale read or a lost write';
  // An object's own rules share shapes, and their titles say more.
  const noun = evidence === undefined || evidence.kind === 'stale-read' ? nouns[shape] : undefined;
  return noun ?? safeLine(title ?? shape.replaceAll('-', ' '));
}
