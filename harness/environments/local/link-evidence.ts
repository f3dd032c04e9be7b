// Decides whether the probe of a link confirms a rule, and describes what it saw. Pure.

import type { ProbeResult, ProxyRule } from './agent-protocol.ts';

/** A link's expected behavior: a rule, or unrestricted traffic. `both ways` also requires that a reply arrives. */
export type Expectation = ProxyRule | { readonly kind: 'pass' } | { readonly kind: 'pass both ways' };

export interface ProbePlan {
  readonly timeoutMs: number;
  readonly payloadBytes: number;
  /** The probe is repeated if the result differs, since the cause may be temporary. */
  readonly attempts: number;
}

/** How long a link must be silent. */
const silenceMs = 200;
/** How long an answer may take without a delay. */
const replyTimeoutMs = 300;
const maxTimeoutMs = 5_000;
const maxPayloadBytes = 256 * 1024;

export function probePlan(expected: Expectation): ProbePlan {
  switch (expected.kind) {
    case 'pass':
    case 'pass both ways':
      return { timeoutMs: replyTimeoutMs, payloadBytes: 0, attempts: 10 };
    case 'drop':
      return { timeoutMs: silenceMs, payloadBytes: 0, attempts: 3 };
    case 'reset':
      return { timeoutMs: replyTimeoutMs, payloadBytes: 0, attempts: 3 };
    case 'delay':
      return {
        timeoutMs: expected.delayMs + (expected.jitterMs ?? 0) + replyTimeoutMs,
        payloadBytes: 0,
        attempts: 3,
      };
    case 'limit':
      break;
  }
  // Send 0.2 s worth of bytes. The token bucket lets some of them pass at once.
  const payloadBytes = Math.min(maxPayloadBytes, Math.ceil(expected.bytesPerSecond / 5));
  const timeoutMs = Math.min(maxTimeoutMs, (payloadBytes / expected.bytesPerSecond) * 1000 + 1000);
  return { timeoutMs, payloadBytes, attempts: 1 };
}

export interface ProbeVerdict {
  readonly isExpected: boolean;
  readonly seen: string;
}

export function evaluateProbe(expected: Expectation, probed: ProbeResult, plan: ProbePlan): ProbeVerdict {
  if (!probed.control || (!probed.connected && !probed.reset)) {
    return { isExpected: false, seen: `unknown: the probe itself failed within ${probed.waitedMs} ms` };
  }
  return { isExpected: isConfirmed(expected, probed, plan), seen: describeProbe(probed) };
}

function isConfirmed(
  expected: Expectation,
  { arrivedMs, answeredMs, reset }: ProbeResult,
  plan: ProbePlan,
): boolean {
  if (reset) return expected.kind === 'reset';
  switch (expected.kind) {
    case 'reset':
      return false;
    case 'drop':
      return arrivedMs === null;
    case 'pass':
      return arrivedMs !== null;
    case 'pass both ways':
      return answeredMs !== null;
    case 'delay':
      // Timers and clocks round differently, by less than a millisecond.
      return arrivedMs !== null && arrivedMs > expected.delayMs - (expected.jitterMs ?? 0) - 1;
    case 'limit':
      break;
  }
  const minMs = (plan.payloadBytes / expected.bytesPerSecond) * 1000 * 0.6;
  // The probe shares the limit with the system, whose traffic may hold it up beyond any timeout.
  return arrivedMs === null || arrivedMs >= minMs;
}

function describeProbe({ arrivedMs, answeredMs, reset, waitedMs }: ProbeResult): string {
  if (reset) return 'reset';
  if (answeredMs !== null) return `arrived in ${arrivedMs} ms, answered in ${answeredMs} ms`;
  if (arrivedMs !== null) return `arrived in ${arrivedMs} ms, no answer in ${waitedMs} ms`;
  return `nothing arrived in ${waitedMs} ms`;
}
