// The network between simulated nodes. The state of the simulator is the evidence: probes would take time and change the run.

import type { Evidence, Link, LinkRule, Net, NodeName } from '../core/environment.ts';
import { likelyLeaders, whyUnused } from '../core/link-use.ts';
import { linkName, linksOf, refusedLinks } from '../core/links.ts';
import { sendCommand } from './commands.ts';

export function simulatedLinks(nodes: readonly NodeName[]): Net {
  const impose = (
    links: readonly Link[],
    rule: LinkRule,
    clients: readonly NodeName[] = [],
  ): Promise<Evidence> => {
    const unused = whyUnused(rule.kind, links, linksInUse(nodes));
    const toClients = clients.flatMap((name) => [`controller>${name}`, `${name}>controller`]);
    const pairs = [...links.map(pair), ...toClients];
    // Another fault may hold all links.
    if (pairs.length > 0) sendCommand(rule.kind, ...amounts(rule), ...pairs);
    const seen = Object.fromEntries([
      ...links.map((link) => [linkName(link), rule.kind]),
      ...clients.map((name) => [`clients→${name}`, rule.kind]),
    ]) as Evidence['seen'];
    return Promise.resolve({ verified: links.length > 0, seen, ...(unused !== undefined && { unused }) });
  };
  const passing = (links: readonly Link[]): Promise<Evidence> =>
    Promise.resolve({
      verified: true,
      seen: Object.fromEntries(links.map((link) => [linkName(link), 'passes'])),
    });
  return {
    cut: (grudge, clients) => impose(refusedLinks(grudge), { kind: 'drop' }, clients),
    shape(links, rule) {
      if (rule !== undefined) return impose(links, rule);
      if (links.length > 0) sendCommand('pass', ...links.map(pair));
      return passing(links);
    },
    linksInUse: () => linksInUse(nodes),
    heal() {
      sendCommand('heal');
      return passing(linksOf(nodes));
    },
  };
}

const pair = ({ from, to }: Link): string => `${from}>${to}`;

function amounts(rule: LinkRule): readonly number[] {
  if (rule.kind === 'limit') return [rule.bytesPerSecond];
  if (rule.kind === 'loss') return [rule.share];
  return rule.kind === 'delay' ? [rule.delayMs, rule.jitterMs ?? 0] : [];
}

interface Traffic extends Link {
  readonly firstMs: number;
  readonly lastMs: number;
  readonly nowMs: number;
}

function trafficBetween(nodes: readonly NodeName[], answer: string): readonly Traffic[] {
  return answer.split('\n').flatMap((line) => {
    const [from = '', to = '', ...times] = line.split(' ');
    const [firstMs = 0, lastMs = 0, nowMs = 0] = times.map(Number);
    return nodes.includes(from) && nodes.includes(to) ? [{ from, to, firstMs, lastMs, nowMs }] : [];
  });
}

/** By the rule of harness/core/link-use.ts, from the times that the simulator has noted for each link. */
function linksInUse(nodes: readonly NodeName[]): readonly Link[] {
  return trafficBetween(nodes, sendCommand('traffic')).filter(
    ({ firstMs, lastMs, nowMs }) => nowMs - lastMs <= Math.max(100, lastMs - firstMs),
  );
}

/** By the times of the messages between the nodes. */
export function leadersByTraffic(
  nodes: readonly NodeName[],
  answer = sendCommand('traffic'),
): readonly NodeName[] {
  const traffic = trafficBetween(nodes, answer);
  return likelyLeaders(traffic.map(({ lastMs, nowMs, ...link }) => ({ ...link, ageMs: nowMs - lastMs })));
}
