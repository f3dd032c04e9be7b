// The sentences about violations of counters, banks, locks, ids, echoes and logs.

import type { Json } from '../../checkers/json.ts';
import { elementsOf, finalReads, putsOf } from './collection-forms.fixture.ts';
import { isOk, listOf, precedes, type RecordedCall, show } from './recorded-calls.fixture.ts';
import {
  acted,
  actor,
  type Evidence,
  type Form,
  form,
  gap,
  integer,
  numberedNoun,
  oneOf,
  operation,
  pattern,
  rules,
  time,
  value,
  word,
} from './sentence-forms.fixture.ts';

type Bounds = readonly [min: number, max: number];

function sumOf(adds: readonly RecordedCall[]): number {
  return adds.reduce((sum, { argument }) => sum + Number(argument), 0);
}

function addsOf({ calls }: Evidence): RecordedCall[] {
  return calls.filter(({ f, outcome }) => f === 'add' && outcome !== 'fail');
}

/** The counts that the call can have found: the earlier adds, and any of the concurrent ones. */
function boundsAt(evidence: Evidence, call: RecordedCall): Bounds {
  const adds = addsOf(evidence).filter((add) => add !== call && add.start < call.end);
  const sumWith = (sign: number): number =>
    sumOf(adds.filter((add) => precedes(add, call) || Number(add.argument) * sign > 0));
  return [sumWith(-1), sumWith(1)];
}

function finalSums(evidence: Evidence): number[] {
  return addsOf(evidence).reduce(
    (sums, add) => [
      ...new Set([...(isOk(add) ? [] : sums), ...sums.map((sum) => sum + Number(add.argument))]),
    ],
    [0],
  );
}

const bounds = pattern(/(?:between )?(-?\d+)(?: (?:to|and) (-?\d+))?/, ([, min, max = min]) => {
  return ([least, most]: Bounds): boolean => Number(min) === least && Number(max) === most;
});

function balancesOf(value: Json | undefined): [string, number][] {
  return Object.entries(Object(value) as Record<string, number>);
}

function totalOf(value: Json | undefined): number {
  return balancesOf(value).reduce((sum, [, balance]) => sum + balance, 0);
}

function openingTotal({ calls }: Evidence): number {
  return totalOf(calls.find(({ f }) => f === 'open')?.argument);
}

function isAcquire(call: RecordedCall): boolean {
  return call.f === 'acquire' && isOk(call);
}

/** The acquires and releases by the owner that count when `release` completes. */
function lockCounts(
  { calls }: Evidence,
  release: RecordedCall,
): readonly [acquires: number, releases: number] {
  const own = calls.filter(({ argument, outcome }) => argument === release.argument && outcome !== 'fail');
  return [
    own.filter(({ f, start }) => f === 'acquire' && start < release.end).length,
    own.filter(({ f, end }) => f === 'release' && end <= release.end).length,
  ];
}

/** The records that a send was given, or a poll returned, as `offset value`. */
function recordsOf(call: RecordedCall): (readonly [offset: number, value: string])[] {
  if (call.f === 'send') return isOk(call) ? [[Number(call.result), show(call.argument)]] : [];
  return call.f === 'poll'
    ? listOf(call.result).map((record) => [Number(listOf(record)[0]), show(listOf(record)[1])])
    : [];
}

function hasRecord(call: RecordedCall, offset: number, record?: string): boolean {
  return recordsOf(call).some(([at, each]) => at === offset && each === (record ?? each));
}

function isPolled({ calls }: Evidence, offset: number): boolean {
  return calls.some((call) => call.f === 'poll' && hasRecord(call, offset));
}

const counterHeadlines: readonly Form[] = [
  form`impossible count: ${acted}, though the count before was ${bounds}`((evidence, call, are) =>
    are(boundsAt(evidence, call)),
  ),
  form`impossible count: ${acted}, but the changes allow only ${bounds}`((evidence, read, are) =>
    are(boundsAt(evidence, read)),
  ),
  form`wrong sum: in the final reads, ${actor} has ${integer}, but the sum of the adds is ${bounds}`(
    (evidence, read, sum, are) => {
      const sums = finalSums(evidence);
      return (
        finalReads(evidence).includes(read) &&
        (read.result ?? 0) === sum &&
        are([Math.min(...sums), Math.max(...sums)])
      );
    },
  ),
  form`wrong sum: in the final reads, ${actor} has ${integer}, but no combination of the adds gives that sum`(
    (evidence, read, sum) =>
      finalReads(evidence).includes(read) && read.result === sum && !finalSums(evidence).includes(sum),
  ),
  form`nodes disagree: in the final reads, ${actor} has ${integer} but ${actor} has ${integer}`(
    (evidence, a, x, b, y) =>
      [a, b].every((read) => finalReads(evidence).includes(read)) &&
      (a.result ?? 0) === x &&
      (b.result ?? 0) === y,
  ),
];

const lockHeadlines: readonly Form[] = [
  form`two holders of one lock: ${acted}, though ${actor} had acquired it ${gap} and no release had begun since`(
    ({ calls }, second, first, isGap) =>
      isAcquire(first) &&
      isGap(first, second) &&
      !calls.some(
        (call) =>
          call.f === 'release' &&
          call.outcome !== 'fail' &&
          !precedes(call, first) &&
          !precedes(second, call),
      ),
  ),
  form`lock released by a non-holder: ${acted}, though ${actor} had acquired it ${gap}`(
    ({ calls }, release, holder, isGap) =>
      isAcquire(holder) &&
      holder.argument !== release.argument &&
      isGap(holder, release) &&
      !calls.some(
        (call) =>
          call.f === 'release' &&
          isOk(call) &&
          call.argument === holder.argument &&
          precedes(holder, call) &&
          precedes(call, release),
      ),
  ),
  form`lock released without holding it: ${acted}, though that owner did not hold it`((evidence, release) => {
    const [acquires, releases] = lockCounts(evidence, release);
    return acquires < releases;
  }),
  form`fencing token went backward: ${acted}, though ${gap} ${actor} had received ${integer}`(
    (_, later, isGap, first, token) =>
      isAcquire(first) && first.result === token && isGap(first, later) && Number(later.result) <= token,
  ),
  form`write accepted from a stale lock holder: ${actor} accepted a write with token ${integer}, though ${gap} ${actor} had accepted one with token ${integer}`(
    (_, put, token, isGap, first, newer) =>
      [put, first].every((call) => call.f === 'put' && isOk(call)) &&
      put.argument === token &&
      first.argument === newer &&
      isGap(first, put),
  ),
  form`fencing token did not increase: ${actor} issued token ${integer}, though ${gap} ${actor} had issued ${integer}`(
    (_, later, token, isGap, first, newer) =>
      [later, first].every(isAcquire) &&
      later.result === token &&
      first.result === newer &&
      isGap(first, later),
  ),
  form`fencing token issued twice: ${actor} and ${actor} both issued token ${integer}, to concurrent acquires`(
    (_, a, b, token) =>
      a !== b &&
      [a, b].every((call) => isAcquire(call) && call.result === token) &&
      !precedes(a, b) &&
      !precedes(b, a),
  ),
];

const logHeadlines: readonly Form[] = [
  form`lost record: ${actor} acknowledged ${value} at offset ${integer}, and no poll returned it, though ${actor} polled offset ${integer}`(
    (evidence, send, record, offset, poll, next) =>
      send.f === 'send' &&
      hasRecord(send, offset, record) &&
      !isPolled(evidence, offset) &&
      poll.f === 'poll' &&
      hasRecord(poll, next),
  ),
  form`skipped record: ${actor} ${oneOf('acknowledged', 'polled')} ${value} at offset ${integer}, but ${actor} polled offset ${integer} without it`(
    (_, witness, verb, record, offset, poll, next) =>
      witness.f === (verb === 'polled' ? 'poll' : 'send') &&
      hasRecord(witness, offset, record) &&
      hasRecord(poll, next) &&
      !hasRecord(poll, offset),
  ),
  form`undelivered record: a final poll at ${actor} returned nothing, though ${actor} had acknowledged ${value} at offset ${integer} ${gap}`(
    (_, poll, send, record, offset, isGap) =>
      poll.f === 'poll' &&
      isOk(poll) &&
      elementsOf(poll).length === 0 &&
      hasRecord(send, offset, record) &&
      isGap(send, poll),
  ),
  form`two records at one offset: offset ${integer} has ${value} for ${actor} and ${value} for ${actor}`(
    (_, offset, x, a, y, b) => x !== y && hasRecord(a, offset, x) && hasRecord(b, offset, y),
  ),
  form`unexpected record: ${actor} polled ${value} at offset ${integer}, which was never sent`(
    (evidence, poll, record, offset) =>
      hasRecord(poll, offset, record) && putsOf(evidence, record).length === 0,
  ),
  form`unexpected record: ${actor} polled ${value} at offset ${integer}, which was sent only later`(
    (evidence, poll, record, offset) =>
      hasRecord(poll, offset, record) &&
      putsOf(evidence, record).length > 0 &&
      putsOf(evidence, record, poll).length === 0,
  ),
  form`unexpected record: ${actor} polled ${value} at offset ${integer}, though its send by ${actor} had failed`(
    (_, poll, record, offset, send) =>
      hasRecord(poll, offset, record) && send.outcome === 'fail' && show(send.argument) === record,
  ),
  form`duplicated record: ${value} is at offsets ${integer} and ${integer}`(({ calls }, record, a, b) =>
    [a, b].every((offset) => calls.some((call) => hasRecord(call, offset, record))),
  ),
  form`records out of order: ${actor} sent ${value} before ${value}, but their offsets are ${integer} and ${integer}`(
    ({ calls }, send, first, second, a, b) =>
      a > b &&
      show(send.argument) === second &&
      calls.some((call) => precedes(call, send) && show(call.argument) === first) &&
      calls.some((call) => hasRecord(call, a, first)) &&
      calls.some((call) => hasRecord(call, b, second)),
  ),
  form`records out of order: ${actor} polled from offset ${integer} and got offset ${integer}`(
    (_, poll, from, offset) => poll.argument === from && offset < from && hasRecord(poll, offset),
  ),
  form`${oneOf('records out of order', 'consumer went backward')}: ${actor} polled offset ${integer} after offset ${integer}`(
    ({ calls }, _, poll, offset, before) =>
      hasRecord(poll, offset) &&
      calls.some(
        (call) => call.process === poll.process && call.start <= poll.start && hasRecord(call, before),
      ),
  ),
];

export const otherHeadlines: readonly Form[] = [
  ...counterHeadlines,
  ...lockHeadlines,
  ...logHeadlines,
  form`wrong total: ${actor} read a total of ${integer}, but all accounts should add up to ${integer}`(
    (evidence, read, total, due) =>
      read.f === 'read' && totalOf(read.result) === total && openingTotal(evidence) === due,
  ),
  form`negative balance: ${actor} read ${integer} in account ${word}`((_, read, balance, account) =>
    balancesOf(read.result).some((each) => each[0] === account && each[1] === balance),
  ),
  form`duplicate id: ${acted}, which ${actor} had generated ${gap}`(
    (_, second, first, isGap) => show(first.result) === show(second.result) && isGap(first, second),
  ),
  form`wrong echo: ${actor} received ${value} but replied with ${value}`(
    (_, call, sent, returned) => show(call.argument) === sent && show(call.result) === returned,
  ),
];

export const otherReasons: readonly Form[] = [
  form`the changes that completed before ${operation} began give a count of ${integer}, and no other change was in progress`(
    (evidence, call, count) => boundsAt(evidence, call).every((bound) => bound === count),
  ),
  form`the changes that completed before ${operation} began give a count of ${integer}, and those in progress allow ${bounds}`(
    (evidence, call, count, are) =>
      sumOf(addsOf(evidence).filter((add) => precedes(add, call))) === count && are(boundsAt(evidence, call)),
  ),
  form`the changes that completed before the read began, plus any that began before it completed, give ${bounds}`(
    (evidence, are) => are(boundsAt(evidence, evidence.culprit)),
  ),
  form`the final reads began after the last acknowledged add, and no fault was active`(
    (evidence) =>
      finalReads(evidence).includes(evidence.culprit) &&
      evidence.nemesis.every((call) => precedes(call, evidence.culprit)),
  ),
  form`by ${time} ${value} had ${integer} ${word} and ${integer} ${word}, and each release needs an acquire before it`(
    (evidence, is, owner, acquires, _, releases) =>
      is(evidence.culprit.endTime) &&
      show(evidence.culprit.argument) === owner &&
      lockCounts(evidence, evidence.culprit).join() === [acquires, releases].join(),
  ),
  form`the token returned by ${numberedNoun} must be larger than all earlier tokens`((_, call) =>
    isAcquire(call),
  ),
  form`after a write with token ${integer}, only tokens of ${integer} or higher may write`(
    ({ shown }, token, again) => token === again && shown.some(({ argument }) => argument === token),
  ),
  form`two calls returned ${value}`(
    ({ calls }, id) => calls.filter(({ result }) => show(result) === id).length > 1,
  ),
  rules(
    'the second acquire can succeed only after a release',
    'each holder must get a larger token than all earlier holders',
    'a transfer atomically moves an amount from one account to another',
    'a transfer that would make a balance negative must be rejected',
    'a reply must echo its request',
    'an acknowledged record stays in the log',
    'each offset holds one record',
    'a log contains only records that were sent',
    'offsets increase in the order in which records are appended',
    'each record was sent once',
    'a consumer gets every record after its position',
    'a consumer that keeps polling gets only records after its position',
    'every acknowledged record must be delivered eventually',
  ),
];

/** The heading and the line of a section about a number that is out of range. */
export const rangeLines: readonly Form[] = [
  form`${operation} ${oneOf('read', 'has')} ${integer}`((_, { argument, result }, _verb, number) =>
    [argument, result ?? 0, totalOf(result), ...balancesOf(result).map(([, balance]) => balance)].includes(
      number,
    ),
  ),
  form`allowed: ${bounds}`((evidence, are) => {
    const [sums, total] = [finalSums(evidence), openingTotal(evidence)];
    return (
      are(boundsAt(evidence, evidence.culprit)) ||
      are([Math.min(...sums), Math.max(...sums)]) ||
      are([total, total])
    );
  }),
  form`allowed: at least ${integer}`(
    ({ shown }, min) =>
      min === 0 ||
      shown.some(({ f, argument, result }) => (f === 'put' ? argument : Number(result) + 1) === min),
  ),
];
