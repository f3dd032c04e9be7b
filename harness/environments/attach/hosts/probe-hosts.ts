// Probes links between nodes on other machines: one opens a connection to another, and the firewall of the receiver counts its packets. So each
// direction is seen separately.

import type { Link, NodeName } from '../../../core/environment.ts';
import { linkName } from '../../../core/links.ts';
import { probesOf } from '../../../network/firewall/firewall-rules.ts';
import { trafficName } from '../../../network/links/counted-traffic.ts';
import type { ProbeLinks } from '../../../network/links/firewall-net.ts';
import type { Expectation, ProbeVerdict } from '../../../network/links/link-evidence.ts';
import type { Greeting } from './greeting.ts';
import type { HostFirewall } from './host-firewall.ts';

const answerTimeoutMs = 5_000;
/** A dropped connection is silent for so long. */
const silenceMs = 1_000;
/** Connections until one of their packets is lost by chance. */
const lossRounds = 20;

/** `greet`: what the receiver says first on a new connection. */
export function probeHosts(
  firewallOf: (node: NodeName) => Pick<HostFirewall, 'ask'>,
  greet: (link: Link, timeoutMs: number) => Promise<Greeting>,
): ProbeLinks {
  const countersOf = async (links: readonly Link[]) => {
    const receivers = [...new Set(links.map(({ to }) => to))];
    const counted = await Promise.all(
      receivers.map(async (name) => firewallOf(name).ask({ kind: 'counters' })),
    );
    return Object.assign({}, ...counted) as Readonly<Record<string, number>>;
  };
  return async (links, expected) => {
    const before = await countersOf(links);
    const timeoutMs = expected.kind === 'drop' ? silenceMs : answerTimeoutMs;
    const connectAll = () => Promise.all(links.map((link) => greet(link, timeoutMs)));
    let greetings = await connectAll();
    let after = await countersOf(links);
    const isHit = (link: Link) => (after[linkName(link)] ?? 0) > (before[linkName(link)] ?? 0);
    for (let round = 1; expected.kind === 'loss' && round < lossRounds && !links.every(isHit); round++) {
      greetings = await connectAll();
      after = await countersOf(links);
    }
    return new Map(
      links.map((link, i) => {
        const rise = (name: string) => (after[name] ?? 0) - (before[name] ?? 0);
        const seen = {
          greeting: greetings[i] ?? { outcome: 'silent', ms: 0 },
          hit: rise(linkName(link)),
          arrived: rise(probesOf(trafficName(link))),
        } satisfies HostProbe;
        return [linkName(link), checkHostProbe(expected, seen)];
      }),
    );
  };
}

export interface HostProbe {
  readonly greeting: Greeting;
  /** Packets that matched the rule of the link. */
  readonly hit: number;
  /** Packets of the probe that came to the receiver, before any rule. */
  readonly arrived: number;
}

export function checkHostProbe(expected: Expectation, { greeting, hit, arrived }: HostProbe): ProbeVerdict {
  const { outcome, ms } = greeting;
  const words = {
    answered: `answered in ${ms} ms`,
    ended: `ended in ${ms} ms`,
    silent: `no answer in ${ms} ms`,
  }[outcome];
  const isExpected = {
    drop: outcome === 'silent' && hit > 0,
    reset: outcome === 'ended' && hit > 0,
    loss: hit > 0,
    pass: outcome === 'answered' || (arrived > 0 && hit === 0),
    'pass both ways': outcome === 'answered',
  }[expected.kind as string];
  return { isExpected: isExpected === true, seen: words };
}
