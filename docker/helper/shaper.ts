// The queue for the outgoing packets of a node. It is replaced only if the rules have changed, since a replaced queue loses its packets.

import type { Tried, TriedQueues } from '../../harness/network/firewall/network-capabilities.ts';
import { runCommand } from '../../harness/network/firewall/run-command.ts';
import { maxQueueMs, rootHandle, shapingBatch } from '../../harness/network/firewall/shaping-rules.ts';
import type { Rules } from '../../harness/network/helper/protocol.ts';

export class Shaper {
  maxQueueMs = 0;
  readonly #device: string;
  #inForce: readonly string[] = [];

  constructor(device: string) {
    this.#device = device;
  }

  /** Throws with the kernel's error message, in which case no rule is active. */
  async set(outbound: Rules['outbound']): Promise<void> {
    const batch = shapingBatch(outbound, this.#device);
    if (batch.join('\n') === this.#inForce.join('\n')) return;
    await this.remove();
    if (batch.length === 0) return;
    // Set before the change, so that a half-done one is removed as well.
    this.#inForce = batch;
    this.maxQueueMs = Math.max(...outbound.map(({ rule }) => maxQueueMs(rule)));
    const done = await runTc(['-batch', '-'], `${batch.join('\n')}\n`);
    if (done !== null) {
      await this.remove();
      throw new Error(`tc: ${done}`);
    }
  }

  /** Throws if our queue is still there. */
  async remove(): Promise<void> {
    if (this.#inForce.length === 0) return;
    await runTc(['qdisc', 'del', 'dev', this.#device, 'root']);
    const shown = await runCommand('tc', ['qdisc', 'show', 'dev', this.#device]);
    if (!shown.ok || shown.stdout.includes(` ${rootHandle} `)) {
      throw new Error(
        `tc: a Faultline queue remains on ${this.#device}: ${shown.ok ? shown.stdout : shown.reason}`,
      );
    }
    this.#inForce = [];
    this.maxQueueMs = 0;
  }
}

/** Tries each kind of queue for a moment on the loopback interface. */
export async function tryQueues(device: string): Promise<TriedQueues> {
  const foreign = await foreignQueue(device);
  if (foreign !== null) return { htb: foreign, tbf: foreign, netem: foreign, u32: foreign };
  const place = ['dev', 'lo', 'root', 'handle', rootHandle];
  const attempt = async (...args: string[]) => {
    const refused = await runTc(['qdisc', 'add', ...place, ...args]);
    if (refused === null) await runTc(['qdisc', 'del', 'dev', 'lo', 'root']);
    return refused;
  };
  return {
    htb: await attempt('htb', 'default', '0'),
    tbf: await attempt('tbf', 'rate', '1mbit', 'burst', '3200b', 'limit', '64kb'),
    netem: await attempt('netem', 'delay', '1ms'),
    u32: await tryFilter(),
  };
}

async function tryFilter(): Promise<Tried> {
  const root = ['dev', 'lo', 'root', 'handle', rootHandle];
  const refused = await runTc(['qdisc', 'add', ...root, 'htb', 'default', '0']);
  if (refused !== null) return refused;
  const filter = ['filter', 'add', 'dev', 'lo', 'parent', rootHandle];
  const match = ['u32', 'match', 'ip', 'dst', '192.0.2.1/32', 'flowid', `${rootHandle}1`];
  const filtered = await runTc([...filter, 'protocol', 'ip', 'prio', '1', ...match]);
  await runTc(['qdisc', 'del', 'dev', 'lo', 'root']);
  return filtered;
}

/** A queue that is not ours must not be replaced. The default queue of the kernel has the handle 0. */
async function foreignQueue(device: string): Promise<Tried> {
  const shown = await runCommand('tc', ['qdisc', 'show', 'dev', device, 'root']);
  if (!shown.ok) return shown.reason;
  if (shown.stdout.includes(` ${rootHandle} `)) {
    // Left by a helper that was killed in the network of a container that it had joined.
    await runTc(['qdisc', 'del', 'dev', device, 'root']);
    return null;
  }
  const foreign = /^qdisc \S+ (?!0:)\S+ root/m.exec(shown.stdout);
  return foreign === null ? null : `${device} has a queue that Faultline did not create (${foreign[0]})`;
}

/** Returns the error message; null if it succeeded. */
async function runTc(args: readonly string[], input = ''): Promise<Tried> {
  const { ok, reason } = await runCommand('tc', args, { input });
  return ok ? null : reason;
}
