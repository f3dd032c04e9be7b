// The firewall of a host, with the rules of the Docker environment's helpers, over a shell.

import type { NodeName } from '../../../core/environment.ts';
import { quoted, type Shell } from '../../../core/process/shell.ts';
import { inTurn } from '../../../core/settle-all.ts';
import { families } from '../../../network/firewall/address-family.ts';
import { Firewalls } from '../../../network/firewall/firewalls.ts';
import { abilities } from '../../../network/firewall/network-capabilities.ts';
import type { CommandResult } from '../../../network/firewall/run-command.ts';
import type { Ask, Hello } from '../../../network/helper/protocol.ts';
import type { NetNode } from '../../../network/links/net-node.ts';

/** Why the queues of a host's interfaces, which delay and limit packets, are never changed. */
export const queuesAreLeftAlone =
  "Faultline does not change a host's packet queues, since they also carry its other traffic";

export interface HostLinks {
  readonly name: NodeName;
  readonly shell: Shell;
  /** The addresses at which other nodes reach the host. */
  readonly addresses: readonly string[];
  readonly probePort: number;
  /** Why rules could not be verified; undefined if they can. */
  readonly whyUnseen: string | undefined;
}

/** The part of a helper that the links of a cluster need. */
export class HostFirewall {
  readonly hello: Hello;
  readonly #firewalls: Firewalls;
  readonly #inTurn = inTurn();

  private constructor(hello: Hello, firewalls: Firewalls) {
    this.hello = hello;
    this.#firewalls = firewalls;
  }

  static async find({ name, shell, addresses, probePort, whyUnseen }: HostLinks): Promise<HostFirewall> {
    const place = { run: runOver(shell), backEnds: [''], probePort };
    const present = families.filter(
      (family) => family === 'v4' || addresses.some((one) => one.includes(':')),
    );
    const firewalls = await Firewalls.find(present, place);
    const queues = {
      htb: queuesAreLeftAlone,
      tbf: queuesAreLeftAlone,
      netem: queuesAreLeftAlone,
      u32: queuesAreLeftAlone,
    };
    const lacks = Object.fromEntries(
      Object.entries(abilities(firewalls.tried, queues)).map(([ability, reason]) => {
        const why = reason ?? whyUnseen;
        return [ability, why === undefined ? null : `${name}: ${why}`];
      }),
    ) as Hello['lacks'];
    return new HostFirewall({ addresses, lacks }, firewalls);
  }

  readonly ask = ((ask: Ask) =>
    this.#inTurn(async () => {
      if (ask.kind === 'set-rules') return this.#firewalls.set(ask);
      if (ask.kind === 'counters') return this.#firewalls.counters();
      throw new Error(`hosts do not support "${ask.kind}"`);
    })) as NetNode['helper']['ask'];
}

function runOver(shell: Shell) {
  return async (
    program: string,
    args: readonly string[],
    { input = '' }: { readonly input?: string } = {},
  ): Promise<CommandResult> => {
    const command = [program, ...args].map(quoted).join(' ');
    // Written before the first change, so that the guard knows which firewall to clean.
    const noted = `echo > "$held/firewall-${program.replace(/-restore$/, '')}"`;
    const { stdout: output, status } = await shell.run(
      `${noted}\nprintf %s ${quoted(input)} | ${command} 2>&1`,
    );
    // On every call, if the host also has rules of the older kind.
    const stdout = output.replaceAll(/^# Warning: .*\n/gm, '');
    const words = stdout.replaceAll(/\s+/g, ' ').trim();
    if (status === 127) return { ok: false, stdout, reason: 'it is not installed' };
    const reason = words === '' ? `${program}: exit code ${status}` : words;
    return { ok: status === 0, stdout, reason };
  };
}
