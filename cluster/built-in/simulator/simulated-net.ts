// The network of a simulated world, as the nemesis uses it. Evidence comes from the virtual network itself instead of probes.

import type { Evidence, Grudge, Link, LinkRule, Net, NodeName } from '../../../harness/core/environment.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import { whyUnused } from '../../../harness/core/link-use.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import { clientsName, type VirtualNetwork } from './world/network/virtual-network.ts';

/** Duration of setting and checking rules, so that these operations have a start and an end in the history. */
const ruleChangeMs = 1;

export class SimNet implements Net {
  readonly #nodes: readonly NodeName[];
  readonly #network: VirtualNetwork;
  readonly #time: RunTime;

  constructor(nodes: readonly NodeName[], network: VirtualNetwork, time: RunTime) {
    this.#nodes = nodes;
    this.#network = network;
    this.#time = time;
  }

  async cut(grudge: Grudge, clients: readonly NodeName[] = []): Promise<Evidence> {
    const refused = [...grudge].flatMap(([to, others]) => [...others].map((from) => ({ from, to })));
    const links = [...refused, ...clients.map((to) => ({ from: clientsName, to }))];
    const evidence = await this.#applyRule(links, { kind: 'drop' });
    // Without links, nothing was verified.
    return links.length === 0 ? { ...evidence, verified: false } : evidence;
  }

  async shape(links: readonly Link[], rule: LinkRule | undefined): Promise<Evidence> {
    if (rule !== undefined) return this.#applyRule(links, rule);
    await this.#set(links, undefined);
    return this.#verify(links, undefined);
  }

  async heal(): Promise<Evidence> {
    await this.#time.sleep(ruleChangeMs);
    this.#network.heal();
    const between = this.#nodes.flatMap((from) =>
      this.#nodes.filter((to) => to !== from).map((to) => ({ from, to })),
    );
    return this.#verify(between, undefined);
  }

  async #applyRule(links: readonly Link[], rule: LinkRule): Promise<Evidence> {
    const unused = await this.#set(links, rule);
    const evidence = this.#verify(links, rule);
    return unused === undefined ? evidence : { ...evidence, unused };
  }

  /** Returns the reason if the system does not use these links. */
  async #set(links: readonly Link[], rule: LinkRule | undefined): Promise<string | undefined> {
    for (const name of links.flatMap(({ from, to }) => [from, to])) {
      if (name !== clientsName && !this.#nodes.includes(name)) {
        throw new EnvironmentError(`unknown node "${name}"; the nodes are ${this.#nodes.join(', ')}`);
      }
    }
    await this.#time.sleep(ruleChangeMs);
    const areNodes = ({ from, to }: Link) => from !== clientsName && to !== clientsName;
    const inUse = this.#network.linksInUse.filter(areNodes);
    const unused = rule === undefined ? undefined : whyUnused(rule.kind, links.filter(areNodes), inUse);
    for (const link of links) this.#network.setRule(link, rule);
    return unused;
  }

  #verify(links: readonly Link[], expected: LinkRule | undefined): Evidence {
    const seen: Record<string, string> = {};
    let verified = true;
    for (const link of links) {
      const { isExpected, description } = this.#observe(link, expected);
      seen[`${link.from}→${link.to}`] = description;
      verified &&= isExpected;
    }
    return { verified, seen };
  }

  #observe(link: Link, expected: LinkRule | undefined): { isExpected: boolean; description: string } {
    const rule = this.#network.rule(link);
    const isRuleExpected = JSON.stringify(rule) === JSON.stringify(expected);
    if (rule === undefined) return { isExpected: isRuleExpected, description: 'messages get through' };
    if (rule.kind === 'drop' || rule.kind === 'reset') {
      const description = rule.kind === 'drop' ? 'nothing gets through' : 'reset';
      return { isExpected: isRuleExpected && !this.#network.reaches(link), description };
    }
    return {
      isExpected: isRuleExpected,
      description: `messages get through by the rule ${JSON.stringify(rule)}`,
    };
  }
}
