// Manages the links that a partition cuts, while preserving other faults' rules on them.

import type { Evidence, Grudge, Link, NodeName } from '../../core/environment.ts';
import { isSameLink, linksOf, refusedLinks } from '../../core/links.ts';
import { type FaultContext, nodeNames } from '../fault-context.ts';
import type { FaultRule } from './link-rules.ts';

export function cutLinks({ environment, linkRules: rules }: FaultContext, fault: string) {
  const { net } = environment;
  let clientsAreCut = false;

  /** Restores the rules of other faults on their links, and heals the other links. */
  async function healAround(others: readonly FaultRule[]): Promise<Evidence> {
    if (!clientsAreCut)
      return mergeEvidence(await free(linksOf(nodeNames(environment)), rules.of(fault)?.links ?? []));
    // A full heal removes all rules, so the other faults' rules are set again.
    const parts = [await net.heal()];
    for (const { links, rule } of others) parts.push(await net.shape(links, rule));
    return mergeEvidence(parts);
  }

  /**
   * Removes the rules from `links`. Links in `cut` that other faults hold get those faults' rules
   * back.
   */
  async function free(links: readonly Link[], cut = links): Promise<readonly Evidence[]> {
    const others = rules.except(fault);
    const unheld = links.filter((link) => !others.some((other) => isAmong(other.links, link)));
    const parts: Evidence[] = [];
    if (unheld.length > 0) parts.push(await net.shape(unheld, undefined));
    for (const { links: held, rule } of others) {
      const changed = held.filter((link) => isAmong(cut, link));
      if (changed.length > 0) parts.push(await net.shape(changed, rule));
    }
    return parts;
  }

  return {
    areCut: (): boolean => rules.of(fault) !== undefined,
    /** Cuts the grudge's links, and frees the links of an earlier cut. */
    async cut(grudge: Grudge, clients: readonly NodeName[]): Promise<Evidence> {
      const before = rules.of(fault)?.links ?? [];
      // Only a full heal reconnects clients.
      if (clientsAreCut) await healAround(rules.except(fault));
      clientsAreCut = clients.length > 0;
      const links = refusedLinks(grudge);
      const old = before.filter((link) => !isAmong(links, link));
      // Set before the change, so that a half-done one is healed as well.
      rules.set({ fault, rule: { kind: 'drop' }, links: [...links, ...old] });
      // Cut before freeing the old links, so that a newly isolated leader cannot replicate entries that only it has.
      const parts = [await net.cut(grudge, clients), ...(await free(old))];
      rules.set({ fault, rule: { kind: 'drop' }, links });
      return mergeEvidence(parts);
    },
    /** Frees the links of an earlier cut, and leaves the fault active, so that its heal covers all links. */
    async release(): Promise<void> {
      await free(rules.of(fault)?.links ?? []);
      rules.set({ fault, rule: { kind: 'drop' }, links: [] });
    },
    heal(): Promise<Evidence> {
      const others = rules.except(fault);
      return others.length === 0 ? net.heal() : healAround(others);
    },
    /** Forgets the cuts after a verified heal. */
    forget(): void {
      rules.remove(fault);
      clientsAreCut = false;
    },
  };
}

const isAmong = (links: readonly Link[], link: Link): boolean =>
  links.some((other) => isSameLink(other, link));

function mergeEvidence(parts: readonly Evidence[]): Evidence {
  const unused = parts.find((part) => part.unused !== undefined)?.unused;
  return {
    verified: parts.every(({ verified }) => verified),
    seen: Object.assign({}, ...parts.map(({ seen }) => seen)) as Evidence['seen'],
    ...(unused !== undefined && { unused }),
  };
}
