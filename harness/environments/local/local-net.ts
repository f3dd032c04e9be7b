// The local environment's network: has the agent set the rules, and probes their effect.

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

/** Short connections are easily missed, so the search is repeated while the probes wait. */
const bypassChecks = 3;
const bypassCheckIntervalMs = 60;

export function localNet(nodes: readonly NodeName[], agent: AgentConnection, ledger: Ledger): Net {
  let entries: string[] = [];

  /** The rules exist only in the agent, so ending the agent undoes them. */
  async function applyRule(links: readonly Link[], rule: ProxyRule): Promise<Evidence> {
    const what = `${rule.kind} ${links.map(linkName).join(', ')}`;
    entries.push(await ledger.record(what, { kind: 'end-group', ...agent.identity }));
    const inUse = await setRules(links, rule);
    const [evidence, bypass] = await Promise.all([probe(links, rule), findBypass(links)]);
    const unused = bypass ?? whyUnused(rule.kind, links, inUse);
    return unused === undefined ? evidence : { ...evidence, unused };
  }

  /** Describes a connection between two of these nodes that bypasses the rule. */
  async function findBypass(links: readonly Link[]): Promise<string | undefined> {
    const names = new Set(links.flatMap(({ from, to }) => [`${from}→${to}`, `${to}→${from}`]));
    for (let check = 0; check < bypassChecks; check++) {
      if (check > 0) await sleep(bypassCheckIntervalMs);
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
    const { timeoutMs, payloadBytes } = plan;
    const seen: Record<string, string> = Object.fromEntries(links.map((link) => [linkName(link), '']));
    let unconfirmed = links;
    for (let attempt = 0; attempt < plan.attempts && unconfirmed.length > 0; attempt++) {
      const probes = await agent.ask(
        { kind: 'probe', links: unconfirmed, timeoutMs, payloadBytes },
        timeoutMs,
      );
      unconfirmed = probes.flatMap((probed) => {
        const verdict = evaluateProbe(expected, probed, plan);
        seen[linkName(probed)] = verdict.seen;
        return verdict.isExpected ? [] : [{ from: probed.from, to: probed.to }];
      });
    }
    return { verified: unconfirmed.length === 0, seen };
  }

  return {
    async cut(grudge, clients = []) {
      if (clients.length > 0)
        throw new EnvironmentError(`clients cannot be cut off: ${missingLocally('cut-clients')}`);
      const links = refusedLinks(grudge);
      const evidence = await applyRule(links, { kind: 'drop' });
      // An empty cut confirms nothing.
      return links.length === 0 ? { ...evidence, verified: false } : evidence;
    },
    async shape(links, rule) {
      if (rule !== undefined && !isProxyRule(rule))
        throw new EnvironmentError(`${rule.kind} is not possible here: ${missingLocally(rule.kind)}`);
      if (rule !== undefined) return applyRule(links, rule);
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
