// Parses the sentence that `faultline why` prints, and checks each step, their order and the violation's name against the history.

import type { Counterexample } from '../../checkers/counterexample.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { pairCalls, type RecordedCall } from './recorded-calls.fixture.ts';

interface Outcome {
  readonly status?: string;
  readonly evidence?: {
    readonly nodes?: Readonly<Record<string, { readonly status: string }>>;
    readonly grudge?: Readonly<Record<string, readonly string[]>>;
    readonly replaces?: boolean;
    readonly nothingLeft?: boolean;
  };
}

const outcomeOf = ({ reply }: RecordedCall): Outcome => (reply?.value ?? {}) as Outcome;
const namesIn = (text = ''): string[] => (text.match(/n\d+/g) ?? []).toSorted();

/** The nemesis's calls that each verb can mean. */
const faultVerbs: Readonly<Record<string, readonly string[]>> = {
  kill: ['kill'],
  pause: ['pause'],
  'cut the power of': ['power-off'],
  'set the clock of': ['bump-clock'],
  'set the clocks of': ['bump-clock'],
  'make the clock of': ['bump-clock'],
};
const healVerbs: Readonly<Record<string, readonly string[]>> = {
  restart: ['start', 'power-on'],
  resume: ['resume'],
  'reset the clocks': ['reset-clock'],
  'heal the network': ['stop-partition'],
};

/** What the checker's own sentence must begin with, for the names that the sentence of `why` rewords. */
const meanings: Readonly<Record<string, RegExp>> = {
  'a stale read': /^stale read(?!.*may be lost)/,
  'a stale read or a lost write': /^stale read/,
  'the deleted key came back': /: the deleted key came back when /,
  'an acknowledged write is lost': /^lost write/,
  'an acknowledged write is missing': /^missing write/,
  'an operation that was reported as failed took effect': /^failed operation took effect/,
  'a later read returns an older value': /^reads going backwards/,
};

/** The false claims of the sentence. */
export function checkCause(run: TestRun, found: Counterexample, sentence: string): string[] {
  const ops = [...run.history];
  const nemesis = pairCalls(ops.filter(({ process }) => process === 'nemesis'));
  const calls = pairCalls(ops.filter(({ process }) => process !== 'nemesis'));
  const [, stepsText = '', name = ''] = /^(.*): ([^:]*)$/.exec(sentence) ?? [];
  const problems = namesViolation(name, found) ? [] : [`The checker found no "${name}"`];
  const shown = calls.filter(({ start }) => found.operations.some(({ id }) => id === start));
  const isObserved = ({ f, key, argument }: RecordedCall): boolean =>
    (found.key === undefined || key === found.key) &&
    shown.some(
      ({ result, reply }) =>
        JSON.stringify(result ?? Object(reply).found?.value) ===
        JSON.stringify(f === 'cas' ? Object(argument)[1] : argument),
    );
  const involved = calls.filter((call) => shown.includes(call) || (call.f !== 'read' && isObserved(call)));
  const steps = stepsText.split(/, (?!n\d)/).flatMap(expanded);
  const culprit = calls.find(({ start }) => start === found.culprit);
  // A write that is still in flight shows nothing, so no step may begin after the last other result.
  const results = shown.filter((call) => call === culprit || !['write', 'delete', 'add'].includes(call.f));
  const shownAt = Math.min(found.to, Math.max(...results.map(({ endTime }) => endTime)));
  let earliest = 0;
  for (const step of steps.filter((each) => !/^after \d+ earlier faults$|^\d+ other /.test(each))) {
    const matches = [
      ...involved.filter((call) => namesCall(step, call, culprit)),
      ...nemesis.filter((call) => call.startTime <= shownAt && describes(step, call, run)),
      ...nemesis.filter(
        (call) =>
          call.startTime <= shownAt &&
          call.endTime > shownAt &&
          describes(step.replace(/^begin to /, ''), call, run),
      ),
    ];
    // A call takes effect at some time between its invocation and its completion.
    const next = matches.filter(({ endTime }) => endTime >= earliest).map(({ startTime }) => startTime);
    if (next.length === 0) problems.push(`${matches.length === 0 ? 'False' : 'Out of order'}: ${step}`);
    else earliest = Math.max(earliest, Math.min(...next));
  }
  if (
    !steps.some((step) => culprit && namesCall(step, culprit, culprit)) &&
    !/\d+ other operations/.test(stepsText)
  )
    problems.push('The operation that shows the violation is missing');
  const injections = nemesis.filter(
    (call) =>
      [...Object.values(faultVerbs).flat(), 'start-partition'].includes(call.f) &&
      outcomeOf(call).status === 'applied' &&
      call.startTime <= (culprit?.endTime ?? found.to) &&
      call.startTime <= found.to,
  );
  const unnamed = injections.filter((call) => !steps.some((step) => describes(step, call, run)));
  const others = Number(/(\d+) earlier faults/.exec(stepsText)?.[1] ?? 0);
  if (unnamed.length > others || others >= Math.max(1, injections.length))
    problems.push(
      `${unnamed.length} of ${injections.length} faults are not named, but the sentence says ${others}`,
    );
  return problems.map((problem) => `${problem}\n\n${sentence}\n${found.sentence}`);
}

/** `write 5 at n1`, perhaps with a remark in parentheses. */
function namesCall(step: string, call: RecordedCall, culprit: RecordedCall | undefined): boolean {
  const [, f, value, node, remark] = /^(\S+)(?: (.+))? at (n\d+)(?: \((.*)\))?$/.exec(step) ?? [];
  const text = (json: unknown): string => JSON.stringify(json ?? undefined) ?? 'nothing';
  const { argument, result, reply } = call;
  const own =
    call.f === 'cas'
      ? `from ${text(Object(argument)[0])} to ${text(Object(argument)[1])}`
      : text(argument ?? result);
  const isRemarkTrue =
    remark === undefined ||
    (remark === 'outcome unknown' && (reply?.type ?? 'info') === 'info') ||
    (remark === 'still in flight' && call.endTime >= (culprit?.endTime ?? Infinity)) ||
    (/^(reported as failed|finds .*)$/.test(remark) && reply?.type === 'fail');
  return f === call.f && node === call.node && (value ?? own) === own && isRemarkTrue;
}

function namesViolation(name: string, { sentence, evidence, mayBeLost }: Counterexample): boolean {
  if (name === 'a stale read or a lost write' && mayBeLost !== true) return false;
  const [, anomaly] = /^the transactions contradict each other \((.*)\)$/.exec(name) ?? [];
  if (anomaly !== undefined) return evidence?.kind === 'cycle' && evidence.anomaly === anomaly;
  return meanings[name]?.test(sentence) ?? [':', ' on key '].some((end) => sentence.startsWith(name + end));
}

/** `A and B (2 times)` is A, B, A, B. */
function expanded(step: string): string[] {
  const [, first, second, times] = /^(.*?) and (?!n\d|from )(.*) \((\d+) times\)$/.exec(step) ?? [];
  if (first === undefined || second === undefined) return [step];
  return Array.from({ length: Number(times) }, () => [first, second]).flat();
}

function describes(step: string, call: RecordedCall, run: TestRun): boolean {
  const { status, evidence: { nodes = {}, grudge = {}, replaces, nothingLeft } = {} } = outcomeOf(call);
  const [, action = '', instead, leader] = /^(.*?)( instead)?(?: while (\w+) leads)?$/.exec(step) ?? [];
  const [, verb = '', targets] = /^(.*?)(?: (n\d.*))?$/.exec(action) ?? [];
  const affected = Object.keys(nodes).filter((node) => nodes[node]?.status === 'applied');
  if (step.startsWith('try to '))
    return status !== 'applied' && run.plan.faults.some(({ from }) => from.includes(call.f));
  if (healVerbs[verb]?.includes(call.f))
    return (
      (status === 'applied' || nothingLeft === true) &&
      namesIn(targets).every((node) => affected.includes(node))
    );
  if (status !== 'applied' || (instead !== undefined && replaces !== true)) return false;
  if (leader !== undefined) {
    const node = leader === 'it' ? targets : leader;
    const claim = run.watched?.leaders.findLast((line) => line.node === node && line.time <= call.startTime);
    if (claim?.term === undefined) return false;
  }
  if (faultVerbs[verb]?.includes(call.f)) return namesIn(targets).join() === affected.toSorted().join();
  const blocked = Object.entries(grudge).flatMap(([to, senders]) => senders.map((from) => `${from}>${to}`));
  return call.f === 'start-partition' && linksIn(action).toSorted().join() === blocked.toSorted().join();
}

function linksIn(action: string): string[] {
  const links = (from?: string, to?: string): string[] =>
    namesIn(from).flatMap((sender) => namesIn(to).map((receiver) => `${sender}>${receiver}`));
  const [, one, other] = /^cut (n\d.*) from (.*)$/.exec(action) ?? [];
  if (one !== undefined) return [...links(one, other), ...links(other, one)];
  return [...action.matchAll(/from (n\d.*?) to (n\d+)/g)].flatMap(([, from, to]) => links(from, to));
}
