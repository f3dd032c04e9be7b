// Faults for the message network. Its own state serves as evidence, since nothing lies between it and the nodes.

import type { Capability, Evidence, Link, LinkRule, Net } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { whyUnused } from '../../core/link-use.ts';
import { linkName, linksOf, refusedLinks } from '../../core/links.ts';
import type { MessageNetwork } from './message-network.ts';

const missing: Readonly<Partial<Record<Capability, string>>> = {
  reset: 'messages are delivered without connections, so there are none to reset',
  limit: 'messages are delivered one at a time regardless of size; try delay',
  hold: 'messages are routed by Faultline, and not intercepted; try delay',
  'cut-clients': 'clients are colocated with the nodes, as in Maelstrom',
};

export function missingForMessages(capability: Capability): string | undefined {
  return missing[capability];
}

export function messageLinks(network: MessageNetwork): Net {
  const applyRule = async (links: readonly Link[], rule: LinkRule): Promise<Evidence> => {
    const reason = missingForMessages(rule.kind);
    if (reason !== undefined) throw new EnvironmentError(`${rule.kind} is not possible here: ${reason}`);
    const inUse = network.shape(links, rule);
    // Some challenges can be solved without any messages between nodes.
    const unused = network.isUsedByNodes ? whyUnused(rule.kind, links, inUse) : undefined;
    const evidence = { verified: links.length > 0, seen: seen(links, rule.kind) };
    return unused === undefined ? evidence : { ...evidence, unused };
  };
  const clearRules = async (links: readonly Link[]): Promise<Evidence> => {
    network.shape(links, undefined);
    return { verified: true, seen: seen(links, 'passes') };
  };
  return {
    cut: (grudge) => applyRule(refusedLinks(grudge), { kind: 'drop' }),
    shape: (links, rule) => (rule === undefined ? clearRules(links) : applyRule(links, rule)),
    heal: () => clearRules(linksOf(network.nodes)),
  };
}

function seen(links: readonly Link[], state: string): Evidence['seen'] {
  return Object.fromEntries(links.map((link) => [linkName(link), state]));
}
