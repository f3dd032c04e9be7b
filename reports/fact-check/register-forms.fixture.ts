// The sentences about violations of registers, and those that all objects share.

import { isOk, listOf, precedes, type RecordedCall, show } from './recorded-calls.fixture.ts';
import {
  acknowledged,
  acted,
  actor,
  deed,
  type Evidence,
  type Form,
  form,
  gap,
  integer,
  noun,
  numberedNoun,
  oneOf,
  operation,
  operations,
  pattern,
  rest,
  rules,
  time,
  value,
  word,
} from './sentence-forms.fixture.ts';

/** The value that the call stores if it takes effect. */
export function written({ f, argument, outcome }: RecordedCall): string | undefined {
  const [from, to] = listOf(argument);
  if (outcome === 'fail') return undefined;
  if (f === 'delete') return 'absent';
  return f === 'write' ? show(argument) : f === 'cas' && from !== to ? show(to) : undefined;
}

/** The value that the call is known to have found. */
export function observed({ f, argument, result, outcome, reply }: RecordedCall): string | undefined {
  if (f === 'read') return outcome === 'ok' ? show(result) : undefined;
  if (f !== 'cas') return undefined;
  return outcome === 'ok' ? show(listOf(argument)[0]) : reply?.found && show(reply.found.value);
}

/** The calls that may have stored the value before `reader` completed. */
function writersOf({ calls, culprit }: Evidence, stored: string, reader = culprit): RecordedCall[] {
  return calls.filter((call) => written(call) === stored && call !== reader && call.start < reader.end);
}

/** Whether the call had completed before `later` began, or is the only writer of a value that had been seen by then. */
function tookEffectBefore(evidence: Evidence, writer: RecordedCall, later: RecordedCall): boolean {
  const stored = written(writer) ?? '';
  const wasSeen = evidence.calls.some((call) => observed(call) === stored && precedes(call, later));
  return precedes(writer, later) || (wasSeen && writersOf(evidence, stored).length === 1);
}

function isSeenAfter({ calls }: Evidence, write: RecordedCall, read: RecordedCall): boolean {
  return calls.some((call) => precedes(read, call) && observed(call) === written(write));
}

/** Whether each later sighting of the write's value has another source, or precedes a sighting of what `reader` stored in its place. */
function isGone(evidence: Evidence, write: RecordedCall, reader: RecordedCall): boolean {
  const { calls } = evidence;
  const stored = written(write) ?? '';
  const replacement = written(reader);
  return calls
    .filter((call) => precedes(reader, call) && observed(call) === stored)
    .every(
      (sighting) =>
        writersOf(evidence, stored, sighting).some((other) => precedes(write, other)) ||
        calls.some(
          (call) => replacement !== undefined && observed(call) === replacement && precedes(sighting, call),
        ),
    );
}

/** Whether the read found `old` after another call had written or found `newer`. */
function readsAfter({ calls }: Evidence, read: RecordedCall, old: string, newer: string): boolean {
  return (
    observed(read) === old &&
    calls.some((call) => precedes(call, read) && [written(call), observed(call)].includes(newer))
  );
}

function misses(read: RecordedCall, write: RecordedCall): boolean {
  return observed(read) !== undefined && written(write) !== undefined && observed(read) !== written(write);
}

const onlyWriters = [
  form`only ${operations} deleted the key`(({ calls }, named) => {
    const deletes = calls.filter((call) => written(call) === 'absent');
    return named.are(deletes) && deletes.every(isOk);
  }),
  form`only ${operations} could have deleted the key by ${time}`(
    (evidence, named, is) => is(evidence.culprit.endTime) && named.are(writersOf(evidence, 'absent')),
  ),
  form`only ${operations} wrote ${value}`(({ calls }, named, stored) => {
    const writers = calls.filter((call) => written(call) === stored);
    return named.are(writers) && writers.every(isOk);
  }),
  form`only ${operations} could have written ${value} by ${time}`(
    (evidence, named, stored, is) => is(evidence.culprit.endTime) && named.are(writersOf(evidence, stored)),
  ),
];

/** Matches the clause of {@link onlyWriters} about the value that the culprit saw, and gives the writers if it is true. */
const writers = pattern(
  /only operation .*? (?:wrote \S+|deleted the key|could have (?:written \S+|deleted the key) by \S+ s)(?=, and )/,
  ([text], evidence) => {
    const stored = observed(evidence.culprit) ?? '';
    const isTrue =
      onlyWriters.some((each) => each.check(text, evidence)) &&
      text.split(' ').includes(stored === 'absent' ? 'deleted' : stored);
    return isTrue ? writersOf(evidence, stored) : undefined;
  },
);

/** An optional `, because the read of 1 (operation 7) had seen it`, as a test of the call before which it saw the culprit's value. */
const becauseSeen = pattern(/(?:, because (.+) had seen it)?/, ([, text], evidence) => {
  const [[, witness] = []] = text === undefined ? [] : numberedNoun(text, evidence);
  return (later: RecordedCall): boolean =>
    text === undefined ||
    (witness !== undefined && precedes(witness, later) && observed(witness) === observed(evidence.culprit));
});

export const registerHeadlines: readonly Form[] = [
  form`${oneOf('stale read', 'lost delete')}: the deleted key came back when ${acted}, despite ${acknowledged}`(
    (evidence, kind, read, { call, isBefore }) =>
      call.f === 'delete' &&
      isBefore(read) &&
      misses(read, call) &&
      writersOf(evidence, observed(read) ?? '').every((old) => tookEffectBefore(evidence, old, call)) &&
      (kind === 'stale read' || isGone(evidence, call, read)),
  ),
  form`reads going backwards: the deleted key came back when ${acted}, although ${gap} ${actor} had ${deed}, which is newer`(
    (evidence, read, isGap, by, first) =>
      by === first &&
      isGap(first, read) &&
      observed(first) === 'absent' &&
      writersOf(evidence, 'absent', first).length > 0 &&
      writersOf(evidence, observed(read) ?? '').every((old) => tookEffectBefore(evidence, old, first)),
  ),
  form`stale read: ${acted} and missed ${acknowledged}`(
    (_, read, { call, isBefore }) => isBefore(read) && misses(read, call),
  ),
  form`stale read: ${acted} and missed ${acknowledged}, which may be lost: no later read returned it`(
    (evidence, read, { call, isBefore }) =>
      isBefore(read) && misses(read, call) && !isSeenAfter(evidence, call, read),
  ),
  form`lost write: ${acted}, and ${acknowledged} is gone`(
    (evidence, read, { call, isBefore }) =>
      isBefore(read) && misses(read, call) && isGone(evidence, call, read),
  ),
  form`reads going backwards: ${acted}, although ${gap} ${actor} had ${deed}, which is newer`(
    (evidence, read, isGap, by, first) =>
      by === first &&
      isGap(first, read) &&
      observed(first) !== observed(read) &&
      writersOf(evidence, observed(read) ?? '').every((old) => tookEffectBefore(evidence, old, first)),
  ),
  form`reads disagree: ${acted}, and then ${acted}, but only one of the two values can have been written last`(
    (evidence, first, second) =>
      precedes(first, second) &&
      observed(first) !== observed(second) &&
      writersOf(evidence, observed(second) ?? '').every((write) => tookEffectBefore(evidence, write, first)),
  ),
  form`reads disagree: ${acted} while ${acted}, though no write was changing the value`(
    (evidence, a, b) =>
      !precedes(a, b) &&
      !precedes(b, a) &&
      [a, b].every((read) =>
        writersOf(evidence, observed(read) ?? '').every((write) => precedes(write, a) || precedes(write, b)),
      ),
  ),
  form`two successful cas from one value: ${acted} and ${acted}, though the value became ${value} only once`(
    (evidence, a, b, from) =>
      a !== b &&
      [a, b].every((cas) => isOk(cas) && observed(cas) === from) &&
      writersOf(evidence, from).length === 1,
  ),
  form`value never written: ${acted}, but ${value} had not been written`(
    (evidence, read, stored) => observed(read) === stored && writersOf(evidence, stored, read).length === 0,
  ),
  form`value never written: ${acted}, but ${value} was ${oneOf('never written', 'written only later')}`(
    (evidence, read, stored, when) =>
      observed(read) === stored &&
      writersOf(evidence, stored, read).length === 0 &&
      evidence.calls.some((call) => written(call) === stored) === (when === 'written only later'),
  ),
];

export const registerReasons: readonly Form[] = [
  ...onlyWriters,
  form`${writers}, and ${oneOf('it', 'they')} took effect before ${numberedNoun} began at ${time}${becauseSeen}`(
    (evidence, sources, _, newer, is, wasSeenBefore) =>
      is(newer.startTime) &&
      wasSeenBefore(newer) &&
      sources.every((old) => tookEffectBefore(evidence, old, newer)),
  ),
  form`${writers}, and ${numberedNoun} replaced it`(
    ({ culprit }, sources, cas) => sources.length === 1 && isOk(cas) && observed(cas) === observed(culprit),
  ),
  form`every write of ${value} that had begun by ${time} had completed before ${numberedNoun} began`(
    (evidence, stored, is, newer) =>
      is(evidence.culprit.endTime) && writersOf(evidence, stored).every((old) => precedes(old, newer)),
  ),
  form`every delete that had begun by ${time} had completed before ${numberedNoun} began`(
    (evidence, is, newer) =>
      is(evidence.culprit.endTime) && writersOf(evidence, 'absent').every((old) => precedes(old, newer)),
  ),
  form`if the key was deleted first (by ${operations}), ${value} had been written before ${numberedNoun} began${becauseSeen}`(
    (evidence, named, second, read, wasSeenBefore) =>
      named.are(writersOf(evidence, 'absent', read)) &&
      wasSeenBefore(read) &&
      readsAfter(evidence, read, 'absent', second),
  ),
  form`if ${value} was written first (by ${operations}), it had been deleted before ${numberedNoun} began${becauseSeen}`(
    (evidence, first, named, read, wasSeenBefore) =>
      named.are(writersOf(evidence, first, read)) &&
      wasSeenBefore(read) &&
      readsAfter(evidence, read, first, 'absent'),
  ),
  form`nothing had deleted the key`(
    (evidence) => observed(evidence.culprit) === 'absent' && writersOf(evidence, 'absent').length === 0,
  ),
  form`the newer value was not lost: ${operation} found ${value} later`(
    ({ culprit, shown }, witness, stored) =>
      observed(witness) === stored &&
      precedes(culprit, witness) &&
      shown.some((call) => written(call) === stored),
  ),
  form`the ${oneOf('write', 'delete')} took effect: ${operation} found ${value}`(
    (evidence, _change, witness, stored) => {
      const sources = writersOf(evidence, stored, witness);
      return (
        observed(witness) === stored &&
        sources.length === 1 &&
        sources.every((call) => evidence.shown.includes(call))
      );
    },
  ),
  form`${operations} still found ${value} after that ${oneOf('write', 'delete')}`(
    ({ calls, shown, culprit }, named, old, f) => {
      const write = shown.find((call) => call !== culprit && (call.f === 'delete') === (f === 'delete'));
      return named.areAmong(
        calls.filter((call) => write !== undefined && precedes(write, call) && observed(call) === old),
      );
    },
  ),
  form`if ${value} was written first (by ${operations}), ${value} had replaced it before ${numberedNoun} began${becauseSeen}`(
    (evidence, first, named, second, read, wasSeenBefore) =>
      named.are(writersOf(evidence, first, read)) &&
      wasSeenBefore(read) &&
      readsAfter(evidence, read, first, second),
  ),
  form`the first of the two replaced ${value}, so the other cannot have found it`(({ shown }, from) =>
    shown.every((cas) => observed(cas) === from),
  ),
  rules(
    'the key was absent at the start',
    'both values had been written before, so one of them had replaced the other, and the read of the older one is stale',
  ),
];

/** The values that a call puts into its object. */
function putValues(call: RecordedCall): string[] {
  return call.f === 'cas' ? [show(listOf(call.argument)[1])] : [show(call.argument)];
}

export function resultValues(call: RecordedCall): string[] {
  return [observed(call) ?? show(call.result), ...listOf(call.result).map(show)];
}

const errorCode = pattern(
  /(?: \(([\w-]+)\))?/,
  ([, code]) =>
    (call: RecordedCall) =>
      call.reply?.error?.code === code,
);

/** That the history is valid with the repeat is compared with brute force in `checkers/linearizability/repeats/`. */
function mayBeRepeated({ culprit }: Evidence, call: RecordedCall): boolean {
  return call.f !== 'read' && call.start < culprit.end;
}

/** `this history` claims more than `the history of this key`. */
const scope = pattern(/this history|the history of this key/, ([text], { all, calls }) =>
  text !== 'this history' || all.every((call) => calls.includes(call) || !isOk(call)) ? true : undefined,
);

const twice = pattern(
  /took effect twice|was executed twice/,
  ([text]) =>
    ({ outcome }: RecordedCall) =>
      (outcome === 'fail') === (text === 'was executed twice'),
);

export const sharedHeadlines: readonly Form[] = [
  form`call applied twice: ${acted}; ${scope} is valid if ${noun} by ${actor} ${twice}`(
    (evidence, wrong, _scope, call, by, fits) =>
      wrong === evidence.culprit && by === call && fits(call) && mayBeRepeated(evidence, call),
  ),
  form`failed operation took effect: ${acted}, though ${noun} by ${actor} had failed${errorCode}`(
    (_, read, failed, by, isCodeOf) =>
      by === failed &&
      failed.outcome === 'fail' &&
      isCodeOf(failed) &&
      putValues(failed).some((put) => resultValues(read).includes(put)),
  ),
  form`no valid order: ${acted}, which fits no order of the other operations`(
    ({ culprit }, call) => call === culprit,
  ),
  form`impossible result: ${acted}, but ${rest}`(
    ({ culprit, shown }, call) => call === culprit && shown.length === 1,
  ),
  form`wrong in every order: ${acted}, but in each order of the other ${integer} operations ${rest}`(
    ({ calls, culprit }, call, count) =>
      call === culprit && count <= calls.filter(({ start }) => start < call.end).length,
  ),
];

/** A reason that starts with what the culprit did or returned. */
const refusal = pattern(/its? .+?(?=, (?:starting with|for example))/, ([text], { culprit }) => {
  const [, returned] = /^it (?:read|dequeued|popped) (\S+) where/.exec(text) ?? [];
  return returned === undefined || returns(culprit, returned) ? true : undefined;
});

/** Whether the text is the call's result as models write it. */
export function returns({ result }: RecordedCall, text: string): boolean {
  return result === undefined
    ? ['absent', 'nothing', '0', '[]'].includes(text)
    : JSON.stringify(result) === text;
}

export const sharedReasons: readonly Form[] = [
  form`${scope} is valid if ${numberedNoun} ${twice}${oneOf('', '; look for a retry in the client or between the nodes')}`(
    (evidence, _scope, call, fits) => fits(call) && mayBeRepeated(evidence, call),
  ),
  form`${numberedNoun} comes before ${numberedNoun}, because it had completed at ${time} and the other began at ${time}`(
    (_, a, b, isEnd, isStart) => precedes(a, b) && isEnd(a.endTime) && isStart(b.startTime),
  ),
  form`no ${word} of ${value} had begun by ${time}, not even one whose outcome is unknown`(
    ({ calls, shown }, _f, put, is) =>
      shown.some(
        (read) =>
          is(read.endTime) &&
          resultValues(read).includes(put) &&
          !calls.some(
            (call) =>
              call.outcome !== 'fail' &&
              call.start < read.end &&
              (call.f === 'cas' ? written(call) : show(call.argument)) === put,
          ),
      ),
  ),
  form`in ${oneOf('each', 'some')} of these orders ${refusal}${oneOf(', starting with the initial state')}`(
    () => true,
  ),
  form`in ${oneOf('each', 'some')} of these orders ${refusal}, for example after ${numberedNoun}`(
    ({ culprit }, _some, _refusal, call) => call !== culprit && call.start < culprit.end,
  ),
  form`no other operation could have made the result of ${operation} possible`(
    ({ culprit }, call) => call === culprit,
  ),
  rules(
    'and so on',
    'a failed operation must have no effect, and no other operation explains this result',
    'concurrent operations may take effect in any order, but no order explains all of their results',
  ),
];

const client = pattern(/process (\d+)(?: (?:\(at (\w+)\)|on (\w+)))?/, ([, process, at, on]) => {
  return (call: RecordedCall): boolean => call.process === Number(process) && call.node === (at ?? on);
});

export const observations: readonly Form[] = [
  form`${time} to ${time}: ${client} ${deed} (${operation})`(
    (_, isStart, isEnd, isClient, did, call) =>
      did === call && isStart(call.startTime) && isEnd(call.endTime) && isClient(call),
  ),
  form`from ${time} on: ${client} began ${noun}, and its outcome is unknown (${operation})`(
    (_, isStart, isClient, began, call) =>
      began === call && call.outcome === 'info' && isStart(call.startTime) && isClient(call),
  ),
  form`${time} to ${time}: ${numberedNoun} by process ${integer} failed${errorCode}`(
    (_, isStart, isEnd, call, process, isCodeOf) =>
      call.outcome === 'fail' &&
      call.process === process &&
      isStart(call.startTime) &&
      isEnd(call.endTime) &&
      isCodeOf(call),
  ),
  form`${time}: ${noun} failed (${operation})`(
    (_, isEnd, failed, call) => failed === call && call.outcome === 'fail' && isEnd(call.endTime),
  ),
];

/** `cas 1 ⇒ 2 → ok`; long values are cut off with an ellipsis. */
function hasLabel(call: RecordedCall, label: string): boolean {
  const { f, argument, result, outcome, reply } = call;
  if (f === 'txn') {
    const steps = listOf(argument).map((step) =>
      listOf(step)
        .flatMap((part) => (part === null ? [] : show(part).replaceAll('"', '')))
        .join(' '),
    );
    return (
      outcome !== 'ok' && label === `txn ${steps.join(', ')} → ${outcome === 'fail' ? 'failed' : 'unknown'}`
    );
  }
  const [from, to] = listOf(argument);
  const request =
    f === 'cas' ? `cas ${show(from)} ⇒ ${show(to)}` : argument === undefined ? f : `${f} ${show(argument)}`;
  const isPlain = f !== 'read' && (result === undefined || show(result) === show(argument));
  const isEmpty = (f === 'dequeue' || f === 'pop') && result === undefined;
  const answer = {
    ok: isEmpty ? 'empty' : isPlain ? 'ok' : (JSON.stringify(result) ?? 'absent'),
    fail: reply?.found === undefined ? 'failed' : `found ${show(reply.found.value)}`,
    info: 'unknown',
  }[outcome];
  const [shown = '', cut] = label.split('…');
  return cut === undefined ? label === `${request} → ${answer}` : `${request} → ${answer}`.startsWith(shown);
}

const label = pattern(/.+(?= \(\d[\d.]* s)/, ([text]) => text);

export const mentions: readonly Form[] = [
  form`${operation}, ${client}: ${label} (${time} to ${time})`(
    (_, call, isClient, text, isStart, isEnd) =>
      isClient(call) && hasLabel(call, text) && isStart(call.startTime) && isEnd(call.endTime),
  ),
  form`${operation}, ${client}: ${label} (${time})`(
    (_, call, isClient, text, isStart) => isClient(call) && hasLabel(call, text) && isStart(call.startTime),
  ),
];
