// The firewalls of a node, one for each address family, with the same rules.

import { all } from '../../core/settle-all.ts';
import type { Rules } from '../helper/protocol.ts';
import type { Family } from './address-family.ts';
import { Firewall, type FirewallPlace } from './firewall.ts';
import type { TriedFirewall } from './network-capabilities.ts';

export class Firewalls {
  readonly tried: readonly TriedFirewall[];
  /** The iptables binary of each family, whether or not it works. */
  readonly programs: ReadonlyMap<Family, string>;
  readonly #working: readonly Firewall[];

  private constructor(found: readonly Firewall[]) {
    this.tried = found.map(({ tried }) => tried);
    this.programs = new Map(found.map(({ family, tried }) => [family, tried.program]));
    this.#working = found.filter(({ works }) => works);
  }

  /** `place`: default this process's own network. */
  static async find(present: readonly Family[], place?: FirewallPlace): Promise<Firewalls> {
    return new Firewalls(await all(present, (family) => Firewall.find(family, place)));
  }

  async set(rules: Rules): Promise<void> {
    await all(this.#working, (firewall) => firewall.set(rules));
  }

  /** Packet counts by rule name, since each rule was applied. */
  async counters(): Promise<Record<string, number>> {
    const sum: Record<string, number> = {};
    for (const counted of await all(this.#working, (firewall) => firewall.counters()))
      for (const [name, count] of counted) sum[name] = (sum[name] ?? 0) + count;
    return sum;
  }

  /** Throws if some of our rules are still there. */
  async remove(): Promise<void> {
    await all(this.#working, (firewall) => firewall.remove());
  }
}
