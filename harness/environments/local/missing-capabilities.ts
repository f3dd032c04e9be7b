// What the local environment cannot do, and why.

import { whyNoLocalSkew } from '../../core/clock-skew/clock-binary.ts';
import type { Capability, LinkRule } from '../../core/environment.ts';
import type { ProxyRule } from './agent-protocol.ts';

const packets = 'its proxies carry streams of bytes, not packets; --env docker can';
const machine =
  'its nodes are processes on the controller’s machine, not machines of their own; --env docker can';
const disk = 'its nodes share the controller’s disk; --env docker can';

const reasons: Readonly<Record<Exclude<Capability, ProxyRule['kind'] | 'power' | 'clock'>, string>> = {
  loss: packets,
  duplicate: packets,
  reorder: packets,
  'cut-clients': 'its clients reach the nodes without a proxy between; --env docker can',
  freeze: machine,
  cpu: machine,
  'disk-full': disk,
  'disk-read-only': disk,
  'clock-monotonic': 'its nodes share the controller’s monotonic clock; --env docker or sim can',
};

export function missingLocally(capability: Capability): string | undefined {
  if (capability === 'clock') {
    const problem = whyNoLocalSkew();
    return problem && `${problem}; use --env docker or --env sim`;
  }
  return (reasons as Readonly<Partial<Record<Capability, string>>>)[capability];
}

export function isProxyRule(rule: LinkRule): rule is ProxyRule {
  return missingLocally(rule.kind) === undefined;
}
