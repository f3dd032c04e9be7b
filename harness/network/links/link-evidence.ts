// Decides whether the probe of a link between containers confirms a rule, and describes what it saw.

import type { LinkRule } from '../../core/environment.ts';
import type { Family } from '../firewall/address-family.ts';
import { burstBytes } from '../firewall/shaping-rules.ts';
import type { Arrival, Connecting } from '../helper/protocol.ts';

/** A link's expected behavior: a rule, or unrestricted traffic. `both ways` also requires that a connection is answered. */
export type Expectation = LinkRule | { readonly kind: 'pass' } | { readonly kind: 'pass both ways' };

export interface ProbePlan {
  /** UDP tokens in each family; 0 if only a connection can confirm the rule. */
  readonly tokens: number;
  readonly bytes: number;
  readonly spacingMs: number;
  /** The probe ends as soon as this many tokens have arrived. */
  readonly enough: number;
  readonly waitMs: number;
  readonly connects: boolean;
  /** The probe is repeated if the result differs, since the cause may be temporary. */
  readonly attempts: number;
}

/** How long a link must be silent. */
const silenceMs = 200;
/** How long an answer may take without a delay. */
const answerMs = 300;
/** Time for a busy machine to read packets, which would count as lost otherwise. */
const stragglersMs = 1_000;
const slowestMs = 5_000;
const largestTransferBytes = 128 * 1024;
const packetBytes = 1_000;
/** A rule that affects none of this many packets counts as not confirmed. */
const maxTokens = 2_000;
/** Pause between two batches of packets. */
const spacingMs = 4;

export function linkProbePlan(expected: Expectation): ProbePlan {
  const one: ProbePlan = {
    tokens: 1,
    bytes: 1,
    spacingMs: 0,
    enough: 1,
    waitMs: answerMs,
    connects: false,
    attempts: 3,
  };
  switch (expected.kind) {
    case 'pass':
    case 'pass both ways':
      return { ...one, connects: true, attempts: 10 };
    case 'drop':
      return { ...one, waitMs: silenceMs };
    case 'reset':
      return { ...one, tokens: 0, connects: true };
    case 'delay':
      return { ...one, tokens: 5, enough: 5, waitMs: expected.delayMs + (expected.jitterMs ?? 0) + answerMs };
    case 'limit': {
      const { bytesPerSecond } = expected;
      // 0.2 s worth of data, and more than the burst size.
      const transfer = Math.max(bytesPerSecond / 5, 2 * burstBytes(bytesPerSecond));
      const tokens = Math.ceil(Math.min(largestTransferBytes, transfer) / packetBytes);
      // What the system sends may wait in the same queue before the tokens.
      return { ...one, tokens, bytes: packetBytes, enough: tokens, waitMs: slowestMs };
    }
    case 'loss':
    case 'duplicate':
      return many(one, expected.share, stragglersMs);
    case 'reorder':
      return many(one, Math.min(expected.share, 1 - expected.share), expected.delayMs + stragglersMs);
  }
}

/** Enough packets that the rarer outcome almost certainly occurs, and that shares can be distinguished. */
function many(one: ProbePlan, rareShare: number, waitMs: number): ProbePlan {
  const tokens = Math.min(maxTokens, Math.max(300, Math.ceil(9 / Math.max(rareShare, 1e-6))));
  return { ...one, tokens, spacingMs, enough: 2 * tokens, waitMs };
}

/** The result of probing a link in one address family. */
export interface ProbeResult {
  readonly family: Family;
  /** Why a token could not be sent. */
  readonly sendError?: string | undefined;
  /** The receiver has received a token from itself. */
  readonly control: boolean;
  readonly arrivals: readonly Arrival[];
  readonly waitedMs: number;
  readonly connection?: Connecting | undefined;
}

export interface ProbeVerdict {
  readonly isExpected: boolean;
  readonly seen: string;
}

export function evaluateProbe(expected: Expectation, seen: ProbeResult, plan: ProbePlan): ProbeVerdict {
  if (seen.sendError !== undefined) {
    return { isExpected: false, seen: `unknown: the probe was not sent: ${seen.sendError}` };
  }
  if (!seen.control) {
    return { isExpected: false, seen: `unknown: the probe itself failed within ${seen.waitedMs} ms` };
  }
  return { isExpected: isConfirmed(expected, seen, plan), seen: describeProbe(expected, seen, plan) };
}

/** All address families must give the expected result. */
export function combineFamilies(
  verdicts: readonly (ProbeVerdict & { readonly family: Family })[],
): ProbeVerdict {
  const [first, ...others] = verdicts;
  if (first === undefined) return { isExpected: false, seen: 'unknown: there is no address to probe' };
  const more = others.map(({ family, seen }) => ` (${family}: ${seen})`).join('');
  return { isExpected: verdicts.every(({ isExpected }) => isExpected), seen: `${first.seen}${more}` };
}

function isConfirmed(expected: Expectation, { arrivals, connection }: ProbeResult, plan: ProbePlan): boolean {
  const different = new Set(arrivals.map(([number]) => number)).size;
  const latest = Math.max(...arrivals.map(([, ms]) => ms));
  switch (expected.kind) {
    case 'drop':
      return arrivals.length === 0;
    case 'pass':
      // The connection may be silent because of the other direction.
      return arrivals.length > 0 && connection?.outcome !== 'reset';
    case 'pass both ways':
      return arrivals.length > 0 && connection?.outcome === 'answered';
    case 'reset':
      return connection?.outcome === 'reset';
    case 'delay':
      // Timers and clocks round differently, by less than a millisecond.
      return (
        arrivals.length > 0 &&
        arrivals.every(([, ms]) => ms > expected.delayMs - (expected.jitterMs ?? 0) - 1)
      );
    case 'limit': {
      const counted = bytesOf(arrivals) - burstBytes(expected.bytesPerSecond);
      return counted > 0 && latest >= (counted / expected.bytesPerSecond) * 1000 * 0.8;
    }
    case 'loss':
      return isAboutShare(plan.tokens - different, expected.share, plan.tokens);
    case 'duplicate':
      return isAboutShare(arrivals.length - different, expected.share, plan.tokens);
    case 'reorder':
      return isAboutShare(overtaking(arrivals, expected.delayMs), expected.share, plan.tokens);
  }
}

/** Whether the count is plausible for this share. At least one packet must be affected. */
function isAboutShare(count: number, share: number, of: number): boolean {
  const deviation = Math.sqrt((share * (1 - share)) / of);
  const isNear = Math.abs(count / of - share) <= 4.5 * deviation + 0.02;
  return isNear && (share === 0 || count > 0);
}

function overtaking(arrivals: readonly Arrival[], delayMs: number): number {
  return arrivals.filter(([, ms]) => ms < delayMs / 2).length;
}

function bytesOf(arrivals: readonly Arrival[]): number {
  return arrivals.reduce((sum, [, , bytes]) => sum + bytes, 0);
}

function describeProbe(
  expected: Expectation,
  { arrivals, waitedMs, connection }: ProbeResult,
  plan: ProbePlan,
): string {
  const times = arrivals.map(([, ms]) => ms);
  const different = new Set(arrivals.map(([number]) => number)).size;
  const ofAll = (count: number) => `${count} of ${plan.tokens} packets`;
  switch (expected.kind) {
    case 'reset':
      return connected(connection);
    case 'loss':
      return `${ofAll(plan.tokens - different)} lost`;
    case 'duplicate':
      return `${ofAll(arrivals.length - different)} duplicated`;
    case 'reorder':
      return `${ofAll(overtaking(arrivals, expected.delayMs))} reordered`;
    case 'limit':
      if (times.length === 0) break;
      return `${bytesOf(arrivals)} bytes arrived in ${Math.max(...times)} ms`;
    case 'delay':
      if (times.length === 0) break;
      return `arrived in ${Math.min(...times)} to ${Math.max(...times)} ms`;
    case 'drop':
    case 'pass':
    case 'pass both ways':
      break;
  }
  const arrived =
    times.length === 0 ? `nothing arrived in ${waitedMs} ms` : `arrived in ${Math.min(...times)} ms`;
  return connection === undefined ? arrived : `${arrived}, ${connected(connection)}`;
}

function connected(connection: Connecting | undefined): string {
  switch (connection?.outcome) {
    case 'answered':
      return `answered in ${connection.ms} ms`;
    case 'reset':
      return 'reset';
    case 'refused':
    case 'failed':
      return `no connection: ${connection.code ?? connection.outcome}`;
    case 'silent':
    case undefined:
      return `no answer in ${Math.round(connection?.ms ?? 0)} ms`;
  }
}
