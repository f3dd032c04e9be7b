// The network of a local environment: has the agent set the rules, and probes their effect.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Ledger } from '../../core/clean-up/ledger.ts';
import type { Evidence, Link, Net, NodeName } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { whyUnused } from '../../core/link-use.ts';
import { linkName, linksOf, refusedLinks } from '../../core/links.ts';
import type { AgentConnection } from './agent-connection.ts';
import type { ProxyRule } from './agent-protocol.ts';
import { type Expectation, evaluateProbe, probePlan } from './link-evidence.ts';
import { isProxyRule, missingLocally } from './missing-capabilities.ts';

/** Short connections are easily missed, so they are searched repeatedly while the probes wait. */
const detourChecks = 3;
const detourPauseMs = 60;

export function localNet(nodes: readonly NodeName[], agent: AgentConnection, ledger: Ledger): Net {
  let entries: string[] = [];

  /** The rules exist only in the agent, so ending the agent undoes them. */
  async function impose(links: readonly Link[], rule: ProxyRule): Promise<Evidence> {
    const what = `${rule.kind} ${links.map(linkName).join(', ')}`;
    entries.push(await ledger.record(what, { kind: 'end-group', ...agent.identity }));
    const inUse = await setRules(links, rule);
    const [evidence, detour] = await Promise.all([probe(links, rule), findDetour(links)]);
    const unused = detour ?? whyUnused(rule.kind, links, inUse);
    return unused === undefined ? evidence : { ...evidence, unused };
  }

  /** A connection between two of these nodes that bypasses the rule, as a sentence. */
  async function findDetour(links: readonly Link[]): Promise<string | undefined> {
    const names = new Set(links.flatMap(({ from, to }) => [`${from}→${to}`, `${to}→${from}`]));
    for (let check = 0; check < detourChecks; check++) {
      if (check > 0) await sleep(detourPauseMs);
      const connections = await agent.ask({ kind: 'find-direct-connections' });
      const found = connections.find((connection) => names.has(linkName(connection)));
      if (found === undefined) continue;
      const { from, to, address } = found;
      return `${from} is connected to ${to} directly at ${address}, bypassing the proxy between them`;
    }
    return undefined;
  }

  /** Returns the links that the system was using before. */
  async function setRules(links: readonly Link[], rule: ProxyRule | null): Promise<readonly Link[]> {
    const unknown = links.flatMap(({ from, to }) => [from, to]).find((name) => !nodes.includes(name));
    if (unknown !== undefined)
      throw new EnvironmentError(`unknown node "${unknown}"; the nodes are ${nodes.join(', ')}`);
    return agent.ask({ kind: 'set-rules', rules: links.map((link) => ({ ...link, rule })) });
  }

  async function probe(links: readonly Link[], expected: Expectation): Promise<Evidence> {
    const plan = probePlan(expected);
    const { limitMs, payloadBytes } = plan;
    const seen: Record<string, string> = Object.fromEntries(links.map((link) => [linkName(link), '']));
    let open = links;
    for (let attempt = 0; attempt < plan.attempts && open.length > 0; attempt++) {
      const probes = await agent.ask({ kind: 'probe', links: open, limitMs, payloadBytes }, limitMs);
      open = probes.flatMap((probed) => {
        const verdict = evaluateProbe(expected, probed, plan);
        seen[linkName(probed)] = verdict.seen;
        return verdict.isExpected ? [] : [{ from: probed.from, to: probed.to }];
      });
    }
    return { verified: open.length === 0, seen };
  }

  return {
    async cut(grudge, clients = []) {
      if (clients.length > 0)
        throw new EnvironmentError(`clients cannot be cut off: ${missingLocally('cut-clients')}`);
      const links = refusedLinks(grudge);
      const evidence = await impose(links, { kind: 'drop' });
      // An empty cut confirms nothing.
      return links.length === 0 ? { ...evidence, verified: false } : evidence;
    },
    async shape(links, rule) {
      if (rule !== undefined && !isProxyRule(rule))
        throw new EnvironmentError(`${rule.kind} is not possible here: ${missingLocally(rule.kind)}`);
      if (rule !== undefined) return impose(links, rule);
      await setRules(links, null);
      return probe(links, { kind: 'pass' });
    },
    async heal() {
      const links = linksOf(nodes);
      await setRules(links, null);
      const evidence = await probe(links, { kind: 'pass both ways' });
      if (evidence.verified) {
        const settled = entries;
        entries = [];
        await Promise.all(settled.map((entry) => ledger.settle(entry)));
      }
      return evidence;
    },
  };
}
