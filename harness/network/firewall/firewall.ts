// The firewall of one address family in the node's network: Faultline's chain, and a jump to it from INPUT. Other rules are not
// changed.

import { type InboundRule, noRules, probePort, type Rules } from '../helper/protocol.ts';
import type { Family } from './address-family.ts';
import { chain, type FirewallPlan, firewallPlan, packetsByName, verdict } from './firewall-rules.ts';
import type { TriedFirewall } from './network-capabilities.ts';
import { runCommand } from './run-command.ts';

const names: Readonly<Record<Family, string>> = { v4: 'iptables', v6: 'ip6tables' };
/** Seconds to wait for the lock of another process. */
const wait = ['-w', '5'];
const jump = ['INPUT', '-j', chain];
/** One to insert the jump, one to see it, the rest for temporary failures. */
const jumpAttempts = 5;
const trialChain = `${chain}-TRY`;

/** Where the firewall is, if it is not this process's. */
export interface FirewallPlace {
  readonly run: typeof runCommand;
  /** The suffixes of the iptables binaries, the preferred one first. */
  readonly backEnds: readonly string[];
  /** The port of the probes there. */
  readonly probePort: number;
}

const here: FirewallPlace = { run: runCommand, backEnds: ['-nft', '-legacy', ''], probePort };

export class Firewall {
  readonly tried: TriedFirewall;
  readonly family: Family;
  readonly #program: string;
  readonly #place: FirewallPlace;
  #plan: FirewallPlan;
  /** Packets that the current rules had counted before the chain was replaced. */
  #countedBefore = new Map<string, number>();

  private constructor(family: Family, tried: TriedFirewall, place: FirewallPlace) {
    this.family = family;
    this.#place = place;
    this.tried = tried;
    this.#program = tried.program;
    this.#plan = firewallPlan(noRules, family);
  }

  /** Finds the iptables back end that works, by trying each on a chain that is not in use. */
  static async find(family: Family, place = here): Promise<Firewall> {
    const found: TriedFirewall[] = [];
    for (const backEnd of place.backEnds) {
      const tried = await tryFirewall(`${names[family]}${backEnd}`, place);
      if (tried.drop === null && tried.tcpReset === null && tried.statistic === null) {
        return new Firewall(family, tried, place);
      }
      found.push(tried);
    }
    const best = found.find(({ drop }) => drop === null) ?? found[0];
    if (best === undefined) throw new Error('no firewall was tried');
    return new Firewall(family, best, place);
  }

  get works(): boolean {
    return this.tried.drop === null;
  }

  /** Throws with the error message from iptables. */
  async set(rules: Rules): Promise<void> {
    const plan = firewallPlan(rules, this.family, this.#place.probePort);
    const counted = await this.counters();
    const restored = await this.#place.run(`${this.#program}-restore`, [...wait, '--noflush'], {
      input: plan.restore,
    });
    if (!restored.ok) throw new Error(`${this.#program}-restore: ${restored.reason}`);
    this.#plan = plan;
    this.#countedBefore = new Map([...counted].filter(([name]) => plan.counts.includes(name)));
    await this.#ensureJump();
  }

  /** Packet counts by rule name, since each rule was applied. */
  async counters(): Promise<Map<string, number>> {
    const counted = new Map(this.#countedBefore);
    if (this.#plan.counts.length === 0) return counted;
    const listed = await this.#place.run(this.#program, [...wait, '-v', '-x', '-n', '-L', chain]);
    const packets = listed.ok ? packetsByName(listed.stdout, this.#plan.counts) : undefined;
    for (const [name, count] of packets ?? []) counted.set(name, (counted.get(name) ?? 0) + count);
    return counted;
  }

  /** Removes our rules and chain. Throws if they are still there. */
  async remove(): Promise<void> {
    while ((await this.#place.run(this.#program, [...wait, '-D', ...jump])).ok);
    await this.#place.run(this.#program, [...wait, '-F', chain]);
    await this.#place.run(this.#program, [...wait, '-X', chain]);
    const left = await this.#place.run(this.#program, [...wait, '-S']);
    if (!left.ok || left.stdout.includes(chain)) {
      throw new Error(
        `${this.#program}: some Faultline rules remain: ${left.ok ? left.stdout : left.reason}`,
      );
    }
    this.#plan = firewallPlan(noRules, this.family);
    this.#countedBefore = new Map();
  }

  /**
   * The jump must come first, before rules that accept packets, and exist exactly once: with two of them a packet would be subject to random
   * loss twice. The jumps are counted in a listing, since `-C` fails both for a missing rule and for a temporary error.
   */
  async #ensureJump(): Promise<void> {
    let reason = '';
    for (let i = 0; i < jumpAttempts; i++) {
      const listed = await this.#place.run(this.#program, [...wait, '-S', 'INPUT']);
      const jumps = listed.stdout.split('\n').filter((rule) => rule === `-A ${jump.join(' ')}`).length;
      if (listed.ok && jumps === 1) return;
      const done = listed.ok
        ? await this.#place.run(this.#program, [...wait, jumps === 0 ? '-I' : '-D', ...jump])
        : listed;
      if (!done.ok) reason = done.reason;
    }
    throw new Error(
      `${this.#program}: expected exactly one jump to ${chain}${reason === '' ? '' : `: ${reason}`}`,
    );
  }
}

async function tryFirewall(program: string, { run }: FirewallPlace): Promise<TriedFirewall> {
  const attempt = async (args: string) => {
    const { ok, reason } = await run(program, [...wait, ...args.split(' ')]);
    return ok ? null : reason;
  };
  const created = await attempt(`-N ${trialChain}`);
  if (created !== null) return { program, drop: created, tcpReset: created, statistic: created };
  const source = program.startsWith('ip6') ? '::1' : '127.0.0.1';
  const trial = (rule: InboundRule) => attempt(`-A ${trialChain} -s ${source} ${verdict(rule)}`);
  const tried = {
    program,
    drop: await trial({ kind: 'drop' }),
    tcpReset: await trial({ kind: 'reset' }),
    statistic: await trial({ kind: 'loss', share: 0.5 }),
  };
  await attempt(`-F ${trialChain}`);
  await attempt(`-X ${trialChain}`);
  return tried;
}
