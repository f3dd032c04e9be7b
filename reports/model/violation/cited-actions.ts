// Finds the actions whose IDs a failed assertion shows, and says how each one relates to the faults.

import type { StepReport } from '../../../checkers/actions/actions-checker.ts';
import { actions, type Failure, stepSignature } from '../../../checkers/actions/steps.ts';
import type { History } from '../../../checkers/history/history.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { durationText } from '../../../checkers/time-text.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { findDetails } from '../../../harness/verdict/details.ts';
import { shortened } from '../../text/safe-text.ts';
import { type ShadedSpan, shadedSpans } from '../faults/fault-history.ts';
import { outcomeAt } from '../operations/run-facts.ts';

export interface CitedAction {
  readonly id: number;
  /** The index of its invocation. */
  readonly index: number;
  /** `order 43`. */
  readonly name: string;
  /** `succeeded 400 ms before n1 was killed`. */
  readonly story: string;
}

/** A piece of an assertion's text, or a number in it that may be an ID. */
export type Piece = string | number;

type Injection = Pick<ShadedSpan, 'name' | 'targets' | 'from' | 'to'>;

/** An element of a list or a set, the value of a member such as `id` or `orderId`, or the end of a string such as `'order-43'`. */
const idPattern =
  /((?<=[[{,]\s*)\d+(?=\s*[,\]}])|(?<=(?:\bid|_id|Id|ID)['"]?[:=]? ['"]?)\d+\b|(?<=['"][A-Za-z_:/-]*)\d+(?=['"]))/;

const listElement = /[[{,]\s*\d+\s*[,\]}]/;

export function splitAtIds(text: string): readonly Piece[] {
  return text.split(idPattern).map((piece, i) => (i % 2 === 0 ? piece : Number(piece)));
}

/** Undefined for other workloads. */
export function stepReports({ plan, result }: TestRun): readonly StepReport[] | undefined {
  return plan.checker?.checker === actions ? findDetails(result, actions) : undefined;
}

/** In order of invocation. Empty unless every such number is the ID of an earlier action, since they may be counts or amounts. */
export function citedActions(run: TestRun, { failure }: StepReport): readonly CitedAction[] {
  if (failure === undefined) return [];
  const { history, plan } = run;
  const names = (stepReports(run) ?? []).filter(({ kind }) => kind === 'action').map(({ name }) => name);
  const ids = idsIn(failure, names);
  const injections = shadedSpans(history, plan.faults)
    .flatMap(({ name, stages, ...span }) => (stages ?? [span]).map((stage) => ({ ...stage, name })))
    .sort((a, b) => a.from - b.from);
  const cited: CitedAction[] = [];
  for (let index = 0; index < failure.index && cited.length < ids.size; index++) {
    if (history.type(index) !== 'invoke' || history.isNemesis(index) || !names.includes(history.f(index)))
      continue;
    const id = Number(Object(history.value(index)).id);
    if (ids.has(id))
      cited.push({
        id,
        index,
        name: `${shortened(history.f(index), 60)} ${id}`,
        story: storyOf(history, index, injections),
      });
  }
  return cited.length === ids.size ? cited : [];
}

/** Those in which the two values differ, or else those that the message names, as in `order 43 is missing`. */
function idsIn(
  { expected = '', actual = '', summary: usersMessage }: Failure,
  names: readonly string[],
): ReadonlySet<number> {
  const surplus = new Map<number, number>();
  for (const [text, sign] of [
    [actual, 1],
    [expected, -1],
  ] as const)
    for (const piece of splitAtIds(text))
      if (typeof piece === 'number') surplus.set(piece, (surplus.get(piece) ?? 0) + sign);
  const differing = [...surplus].filter(([, count]) => count !== 0);
  // IDs are missing or extra. Bare numbers that stand in each other's place may be counts or amounts.
  const isReplaced = new Set(differing.map(([, count]) => Math.sign(count))).size > 1;
  const mayBeAmounts = isReplaced && [actual, expected].some((text) => listElement.test(text));
  if (differing.length > 0 && !mayBeAmounts) return new Set(differing.map(([id]) => id));
  const named = [...usersMessage.matchAll(/(\w+) #?(\d+)\b/g)].filter(([, word = '']) =>
    ['id', ...names].some((name) => name.toLowerCase() === word.toLowerCase()),
  );
  return new Set(named.map(([, , id]) => Number(id)));
}

const outcomeTexts = {
  ok: 'succeeded',
  fail: 'was rejected',
  info: 'ended with an unknown outcome',
} as const;

function storyOf(history: History, index: number, injections: readonly Injection[]): string {
  const completion = history.partner(index);
  if (completion === -1) return 'never completed';
  const hasFailed = Object(history.value(completion)).failure !== undefined;
  const outcome = hasFailed ? 'failed an assertion' : outcomeTexts[outcomeAt(history, completion)];
  const [begin, end] = [history.time(index), history.time(completion)];
  const latest = injections.findLast(({ from }) => from <= end);
  if (latest !== undefined && latest.from >= begin)
    return `was in progress when ${startText(latest)}, and ${outcome}`;
  const next = injections.find(({ from }) => from > end);
  const active = injections.findLast(({ from, to }) => from <= end && end < to);
  const previous = active ?? (next === undefined ? latest : undefined);
  const clauses = [
    ...(previous === undefined ? [] : [`${durationText(end - previous.from)} after ${startText(previous)}`]),
    ...(next === undefined ? [] : [`${durationText(next.from - end)} before ${eventText(next)}`]),
  ];
  return `${outcome} ${clauses.join(' and ')}`.trim();
}

const participles = new Map([
  ['kill', 'killed'],
  ['terminate', 'terminated'],
  ['pause', 'paused'],
  ['freeze', 'frozen'],
  ['power', 'powered off'],
]);

/** An injection takes some time, so only what came before its start certainly came before its effect. */
function eventText(injection: Injection): string {
  const { name, targets } = injection;
  const participle = participles.get(name);
  if (participle === undefined || targets.length === 0) return startText(injection);
  return `${list(targets)} ${targets.length === 1 ? 'was' : 'were'} ${participle}`;
}

function startText({ name, targets }: Injection): string {
  return `the fault "${[name, ...targets].join(' ')}" began`;
}

/** Empty unless the violation with this signature is a failed action or property. */
export function actionsCitedBy(run: TestRun, signature: string): readonly CitedAction[] {
  const report = stepReports(run)?.find((each) => stepSignature(each) === signature);
  return report === undefined ? [] : citedActions(run, report);
}

const maxLines = 5;

/** For the terminal: the first actions that the violation with this signature cites. */
export function citedActionLines(run: TestRun, signature: string): readonly string[] {
  const cited = actionsCitedBy(run, signature);
  if (cited.length === 0) return [];
  return [
    'The assertion has the IDs of these actions:',
    ...cited.slice(0, maxLines).map(({ name, story }) => `  ${name} ${story}`),
    ...(cited.length > maxLines ? [`  and ${cited.length - maxLines} more, in the report`] : []),
  ];
}
