// Probes links between helpers: they exchange tokens and open connections, in each address family.

import { randomBytes } from 'node:crypto';
import type { Link, NodeName } from '../../core/environment.ts';
import { linkName } from '../../core/links.ts';
import { type Family, families } from '../firewall/address-family.ts';
import type { Connecting, Received } from '../helper/protocol.ts';
import type { ProbeLinks } from './firewall-net.ts';
import { combineFamilies, evaluateProbe, linkProbePlan } from './link-evidence.ts';
import type { NetNode } from './net-node.ts';

interface Probe extends Link {
  readonly family: Family;
  readonly address: string;
  readonly nonce: string;
}

/** Probes all links at the same time: first the senders send, then the receivers report what has arrived. */
export function tokenProbes(nodeOf: (name: NodeName) => NetNode): ProbeLinks {
  return async (links, expected) => {
    const plan = linkProbePlan(expected);
    const { tokens: count, bytes, spacingMs, waitMs, enough } = plan;
    const probes = links.flatMap((link) => probesOf(link, nodeOf));
    const sendErrors = new Map<string, string>();
    const received = new Map<NodeName, Received>();
    const connections = new Map<string, Connecting>();
    /** Asks each node at one end of the probes. */
    const askEach = (end: 'from' | 'to', ask: (node: NetNode, its: readonly Probe[]) => Promise<void>) =>
      Promise.all([...grouped(probes, (probe) => probe[end])].map(([name, its]) => ask(nodeOf(name), its)));
    const exchangeTokens = async () => {
      if (count > 0) {
        await askEach('from', async ({ helper }, its) => {
          const targets = its.map(targetOf);
          const sent = await helper.ask({ kind: 'probe-send', targets, count, bytes, spacingMs }, 30_000);
          for (const [nonce, error] of Object.entries(sent.errors)) sendErrors.set(nonce, error);
        });
      }
      await askEach('to', async ({ name, helper }, its) => {
        const awaited = count === 0 ? [] : its.map(({ nonce }) => ({ nonce, count: enough }));
        const ask = { kind: 'probe-received', expected: awaited, waitMs: count === 0 ? 0 : waitMs } as const;
        received.set(name, await helper.ask(ask, waitMs));
      });
    };
    const connect = () =>
      askEach('from', async ({ helper }, its) => {
        const reply = await helper.ask({ kind: 'probe-connect', targets: its.map(targetOf), waitMs }, waitMs);
        for (const [nonce, connection] of Object.entries(reply.connections))
          connections.set(nonce, connection);
      });
    await Promise.all([exchangeTokens(), plan.connects ? connect() : undefined]);
    return new Map(
      [...grouped(probes, linkName)].map(([key, ofLink]) => {
        const verdicts = ofLink.map(({ family, nonce, to }) => {
          const { control = false, waitedMs = 0, arrivals = {} } = received.get(to) ?? {};
          const saw = {
            family,
            control,
            waitedMs,
            arrivals: arrivals[nonce] ?? [],
            sendError: sendErrors.get(nonce),
            connection: connections.get(nonce),
          };
          return { family, ...evaluateProbe(expected, saw, plan) };
        });
        return [key, combineFamilies(verdicts)];
      }),
    );
  };
}

/** One probe for each address family that both ends have. */
function probesOf({ from, to }: Link, nodeOf: (name: NodeName) => NetNode): readonly Probe[] {
  const [sender, receiver] = [nodeOf(from).addresses, nodeOf(to).addresses];
  return families.flatMap((family) => {
    const address = receiver[family];
    if (address === undefined || sender[family] === undefined) return [];
    return [{ from, to, family, address, nonce: randomBytes(8).toString('hex') }];
  });
}

function targetOf({ address, nonce }: Probe): { address: string; nonce: string } {
  return { address, nonce };
}

function grouped<T>(items: readonly T[], key: (item: T) => string): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const group = groups.get(key(item));
    if (group === undefined) groups.set(key(item), [item]);
    else group.push(item);
  }
  return groups;
}
