// What the local environment cannot do, and why.

import { whyNoLocalSkew } from '../../core/clock-skew/clock-binary.ts';
import type { Capability, LinkRule } from '../../core/environment.ts';
import { type SyscallFault, whyNoSyscallFault } from '../../core/syscall-faults.ts';
import type { ProxyRule } from './agent-protocol.ts';

const packets = 'its proxies carry byte streams, not packets; use --env docker';
const machine =
  'its nodes are processes on the controller’s machine, not separate machines; use --env docker';
const disk = 'its nodes share the controller’s disk; use --env docker';

const reasons: Readonly<
  Record<Exclude<Capability, 'hold' | ProxyRule['kind'] | SyscallFault['kind'] | 'power' | 'clock'>, string>
> = {
  loss: packets,
  duplicate: packets,
  reorder: packets,
  'cut-clients': 'its clients connect to the nodes directly, without a proxy; use --env docker',
  freeze: machine,
  cpu: machine,
  'disk-full': disk,
  'disk-read-only': disk,
  'clock-monotonic': 'its nodes share the controller’s monotonic clock; use --env docker or sim',
};

export function missingLocally(capability: Capability): string | undefined {
  if (capability === 'clock') {
    const problem = whyNoLocalSkew();
    return problem && `${problem}; use --env docker, or --env sim on Linux`;
  }
  return (
    (reasons as Readonly<Partial<Record<Capability, string>>>)[capability] ?? whyNoSyscallFault(capability)
  );
}

export function isProxyRule(rule: LinkRule): rule is ProxyRule {
  return missingLocally(rule.kind) === undefined;
}
