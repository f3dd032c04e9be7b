// The network of Docker, SSH and Kubernetes nodes. Keeps the desired rules of all links, sends each node's helper its full set of rules
// after a change, and probes the links. A helper runs in its node's network namespace, and applies the rules with iptables and tc.

import {
  type Capability,
  type Evidence,
  type Grudge,
  type Link,
  type LinkRule,
  type Net,
  type NodeName,
} from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { likelyLeaders, whyUnused } from '../../core/link-use.ts';
import { linkName, linksOf, refusedLinks } from '../../core/links.ts';
import { canonical } from '../firewall/address-family.ts';
import type { HelperAbility, Rules } from '../helper/protocol.ts';
import { probeAsClient } from './client-probe.ts';
import { trafficName } from './counted-traffic.ts';
import { type Expectation, linkProbePlan, type ProbeVerdict } from './link-evidence.ts';
import { askIfOn, type NetNode } from './net-node.ts';
import { PacketCounters } from './packet-counters.ts';
import { tokenProbes } from './token-probes.ts';

/** Returns a verdict for each link, by its name. */
export type ProbeLinks = (
  links: readonly Link[],
  expected: Expectation,
) => Promise<ReadonlyMap<string, ProbeVerdict>>;

interface DockerNetParts {
  readonly nodes: readonly NetNode[];
  /** Absent: the helpers exchange tokens. */
  readonly probe?: ProbeLinks;
}

export class FirewallNet implements Net {
  readonly #nodes: ReadonlyMap<NodeName, NetNode>;
  /** The desired rules by link, also if they could not be applied. */
  readonly #rules = new Map<string, { readonly link: Link; readonly rule: LinkRule }>();
  readonly #clientsCut = new Set<NodeName>();
  /** Nodes whose clients were cut off and have not been seen to be connected since. */
  readonly #clientsToVerify = new Set<NodeName>();
  readonly #counters: PacketCounters;
  /** Since `watchTraffic`. */
  #countsTraffic = false;
  readonly #probeOnce: ProbeLinks;

  constructor({ nodes, probe }: DockerNetParts) {
    this.#nodes = new Map(nodes.map((node) => [node.name, node]));
    this.#counters = new PacketCounters(nodes);
    this.#probeOnce = probe ?? tokenProbes((name) => this.#node(name));
  }

  /** Starts to record which links the system uses. */
  async watchTraffic(): Promise<void> {
    this.#countsTraffic = true;
    await this.#apply([...this.#nodes.keys()]);
    this.#counters.readAtIntervals();
  }

  unwatchTraffic(): void {
    this.#counters.stop();
  }

  /** Why a link fault is impossible here, according to all helpers; undefined if it is possible, or no link fault. */
  lacks(capability: Capability): string | undefined {
    for (const { name, helper, clientProbe } of this.#nodes.values()) {
      const reason = helper.hello.lacks[capability as HelperAbility] ?? undefined;
      if (reason !== undefined) return reason;
      if (capability === 'cut-clients' && clientProbe === undefined) {
        return `it could not be verified, because ${name}'s probe port is not published`;
      }
    }
    return undefined;
  }

  /** Reapplies the rules on a node that has a new network namespace, and possibly a new address. */
  async reapply(name: NodeName): Promise<void> {
    this.#counters.traffic.restart(name);
    await this.#apply([...this.#nodes.keys()]);
  }

  async cut(grudge: Grudge, clients: readonly NodeName[] = []): Promise<Evidence> {
    const links = refusedLinks(grudge);
    if (links.length > 0) this.#require('drop');
    if (clients.length > 0) this.#require('cut-clients');
    for (const name of clients) this.#node(name);
    this.#setRules(links, { kind: 'drop' });
    const unreached = await this.#unreachableForClients(
      clients.filter((name) => !this.#clientsCut.has(name)),
    );
    for (const name of clients) {
      this.#clientsCut.add(name);
      this.#clientsToVerify.add(name);
    }
    const atMs = performance.now();
    await this.#apply([...links.map(({ to }) => to), ...links.map(({ from }) => from), ...clients]);
    const [between, outside] = await Promise.all([
      this.#probe(links, { kind: 'drop' }),
      this.#probeClients(clients, 'silence'),
    ]);
    for (const [name, seen] of unreached) {
      outside.set(name, { isExpected: false, seen: `unknown: no answer before the cut either (${seen})` });
    }
    const evidence = withClients(between, outside);
    // An empty cut confirms nothing.
    const verified = evidence.verified && links.length + clients.length > 0;
    return this.#withCounters({ ...evidence, verified }, links, { kind: 'drop' }, atMs);
  }

  async shape(links: readonly Link[], rule: LinkRule | undefined): Promise<Evidence> {
    if (rule !== undefined) this.#require(rule.kind);
    this.#setRules(links, rule);
    const atMs = performance.now();
    await this.#apply(links.flatMap(({ from, to }) => [from, to]));
    const evidence = await this.#probe(links, rule ?? { kind: 'pass' });
    return this.#withCounters(evidence, links, rule, atMs);
  }

  async heal(): Promise<Evidence> {
    this.#rules.clear();
    this.#clientsCut.clear();
    await this.#apply([...this.#nodes.keys()]);
    const links = this.#allLinks();
    const [between, outside] = await Promise.all([
      this.#probe(links, { kind: 'pass both ways' }),
      this.#probeClients([...this.#clientsToVerify], 'answer'),
    ]);
    const evidence = withClients(between, outside);
    // Otherwise the next heal probes them again.
    if (evidence.verified) this.#clientsToVerify.clear();
    return evidence;
  }

  linksInUse(atMs = performance.now()): readonly Link[] {
    return this.#allLinks().filter((link) => this.#counters.traffic.isInUse(link, atMs));
  }

  likelyLeaders(among?: readonly NodeName[]): readonly NodeName[] {
    const ages = this.#allLinks().map((link) => ({ ...link, ageMs: this.#counters.traffic.ageMs(link) }));
    return likelyLeaders(ages, among);
  }

  #allLinks(): readonly Link[] {
    return linksOf([...this.#nodes.keys()]);
  }

  #node(name: NodeName): NetNode {
    const node = this.#nodes.get(name);
    if (node !== undefined) return node;
    throw new EnvironmentError(`unknown node "${name}"; the nodes are ${[...this.#nodes.keys()].join(', ')}`);
  }

  #require(capability: Capability): void {
    const reason = this.lacks(capability);
    if (reason !== undefined) throw new EnvironmentError(`${capability} is not possible here: ${reason}`);
  }

  #setRules(links: readonly Link[], rule: LinkRule | undefined): void {
    for (const { from, to } of links) {
      this.#node(from);
      this.#node(to);
      if (from === to) throw new EnvironmentError(`there is no link from ${from} to itself`);
    }
    for (const link of links) {
      if (rule === undefined) this.#rules.delete(linkName(link));
      else this.#rules.set(linkName(link), { link, rule });
    }
  }

  /** Sends all rules of these nodes to their helpers. */
  async #apply(names: readonly NodeName[]): Promise<void> {
    await Promise.all(
      [...new Set(names)].map(async (name) => {
        await askIfOn(this.#node(name), { kind: 'set-rules', ...this.#rulesOf(name) });
      }),
    );
  }

  /** Packets are dropped at the receiver, and delayed or limited at the sender. */
  #rulesOf(name: NodeName): Rules {
    const inbound: Rules['inbound'][number][] = [];
    const outbound: Rules['outbound'][number][] = [];
    for (const [key, { link, rule }] of this.#rules) {
      if (rule.kind === 'drop' || rule.kind === 'reset' || rule.kind === 'loss') {
        if (link.to === name) inbound.push({ name: key, fromAddresses: this.#addresses(link.from), rule });
      } else if (link.from === name) {
        outbound.push({ name: key, toAddresses: this.#addresses(link.to), rule });
      }
    }
    const nodeAddresses = [...this.#nodes.keys()].flatMap((node) => this.#addresses(node));
    const clientsCut = this.#clientsCut.has(name) ? { name: clientsName(name), nodeAddresses } : null;
    const others = !this.#countsTraffic ? [] : [...this.#nodes.keys()].filter((other) => other !== name);
    const counted = others.map((from) => ({
      name: trafficName({ from, to: name }),
      fromAddresses: this.#addresses(from),
    }));
    return { inbound, outbound, clientsCut, counted };
  }

  /** All source addresses of a node, without duplicates: two rules for one address would each drop their share of the packets. */
  #addresses(name: NodeName): string[] {
    const { addresses, helper } = this.#node(name);
    const all = [addresses.v4, addresses.v6, ...helper.hello.addresses];
    return [...new Set(all.filter((address) => address !== undefined).map(canonical))];
  }

  async #probe(links: readonly Link[], expected: Expectation): Promise<Evidence> {
    const { attempts } = linkProbePlan(expected);
    const seen: Record<string, string> = Object.fromEntries(links.map((link) => [linkName(link), '']));
    const off = (link: Link) => [link.from, link.to].find((name) => this.#node(name).isOff === true);
    let open = [...links];
    for (let attempt = 0; attempt < attempts && open.length > 0; attempt++) {
      // Nothing passes there, and no rule is left of an earlier fault.
      for (const link of open)
        if (off(link) !== undefined) seen[linkName(link)] = `${off(link)} is powered off`;
      open = open.filter((link) => off(link) === undefined);
      const verdicts = await this.#probeOnce(open, expected).catch((error: unknown) => {
        if (open.some((link) => off(link) !== undefined)) return undefined;
        throw error;
      });
      // A node went down in the meantime.
      if (verdicts === undefined) return this.#probe(links, expected);
      for (const [key, { seen: words }] of verdicts) seen[key] = words;
      open = open.filter((link) => verdicts.get(linkName(link))?.isExpected !== true);
    }
    return { verified: open.length === 0, seen };
  }

  /** The nodes that do not answer clients although these are not cut off. Their silence after the cut proves nothing. */
  async #unreachableForClients(names: readonly NodeName[]): Promise<ReadonlyMap<NodeName, string>> {
    const seen = await this.#probeClients(names, 'answer');
    return new Map(
      [...seen].filter(([, { isExpected }]) => !isExpected).map(([name, result]) => [name, result.seen]),
    );
  }

  async #probeClients(
    names: readonly NodeName[],
    expected: 'silence' | 'answer',
  ): Promise<Map<NodeName, ProbeVerdict>> {
    const verdicts = new Map<NodeName, ProbeVerdict>();
    await Promise.all(
      names.map(async (name) => {
        const { clientProbe, helper } = this.#node(name);
        if (clientProbe === undefined) return;
        const control = async () =>
          (await helper.ask({ kind: 'probe-received', expected: [], waitMs: 0 }, 2_000)).control;
        verdicts.set(name, await probeAsClient(clientProbe, expected, control));
      }),
    );
    return verdicts;
  }

  /**
   * Adds each rule's packet count, and whether the system was using these links when the rule was applied at `atMs`, since
   * probing can take a while on a busy machine. Packets are counted before they are dropped.
   */
  async #withCounters(
    { verified, seen }: Evidence,
    links: readonly Link[],
    rule: LinkRule | undefined,
    atMs: number,
  ): Promise<Evidence> {
    const counted = await this.#counters.read();
    const withPackets = Object.entries(seen).map(([subject, words]) => {
      const packets = counted[subject];
      if (packets === undefined || typeof words !== 'string') return [subject, words];
      const done = this.#rules.get(subject)?.rule.kind === 'reset' ? 'reset' : 'dropped';
      return [subject, `${words}, ${packets} packet${packets === 1 ? '' : 's'} ${done}`];
    });
    const unused = rule === undefined ? undefined : whyUnused(rule.kind, links, this.linksInUse(atMs));
    return {
      verified,
      seen: Object.fromEntries(withPackets) as Evidence['seen'],
      ...(unused === undefined ? {} : { unused }),
    };
  }
}

function withClients({ verified, seen }: Evidence, clients: ReadonlyMap<NodeName, ProbeVerdict>): Evidence {
  const all = [...clients.values()].every(({ isExpected }) => isExpected);
  const words = [...clients].map(([name, { seen: words }]) => [clientsName(name), words] as const);
  return { verified: verified && all, seen: { ...seen, ...Object.fromEntries(words) } };
}

function clientsName(node: NodeName): string {
  return `clients→${node}`;
}
