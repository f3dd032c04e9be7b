// Isolates a leader and asks it for changes that it cannot commit. It is reconnected soon after the others have replaced it.

import type { Node } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import { runningLeaders, runningNodes } from '../choose-nodes.ts';
import { type FaultContext, nodeNames } from '../fault-context.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { changeNet } from '../network/change-net.ts';
import { cutLinks } from '../network/cut-links.ts';
import { components } from '../network/grudges.ts';
import { skipped } from '../outcomes.ts';
import { electionMs } from './roster.ts';

/** A request that lasted longer could reach the next leader, which would commit it. */
const requestMs = 500;
const maxRequestGapMs = 20;
const snapshotMs = 2_000;
const pollMs = 50;
const healDelayMs = { min: 10, max: 1_000 };

export type Request = (signal: AbortSignal) => Promise<void>;

export class LeaderCutOff {
  readonly #context: FaultContext;
  readonly #links: ReturnType<typeof cutLinks>;

  constructor(context: FaultContext) {
    this.#context = context;
    this.#links = cutLinks(context, 'membership');
  }

  /** Undefined if the nodes do not use the links that were cut, so that the leader would commit the changes. */
  async run(
    leader: Node,
    requests: readonly Request[],
    random: Random,
    signal: AbortSignal,
  ): Promise<FaultOutcome | undefined> {
    const { timer, environment } = this.#context;
    const startedAt = timer.now();
    const rest = nodeNames(environment).filter((name) => name !== leader.name);
    const isolate = () => this.#links.cut(components([[leader.name], rest]), []);
    const cut = await changeNet(timer, isolate, 'the partition could not be verified on every link');
    if (cut.status !== 'applied') return this.heal().then(() => cut);
    if (cut.evidence.unused !== undefined)
      return this.heal().then((healed) => (healed.status === 'failed' ? healed : undefined));
    const gapMs = random.integer(maxRequestGapMs);
    await Promise.all(
      requests.map(async (request, i) => {
        await timer.sleep(i * gapMs, signal);
        // The leader is expected to fail, or never to answer.
        await withTimeout(timer, requestMs, (late) => Promise.allSettled([request(late)]), signal);
      }),
    );
    const successor = await this.#awaitSuccessor(leader, signal);
    const { min, max } = healDelayMs;
    await timer.sleep(Math.round(min * (max / min) ** random.next()), signal);
    if (random.next() < 1 / 2) await this.#takeSnapshots(signal);
    const healed = await this.heal();
    const evidence = {
      isolated: leader.name,
      ...(successor !== undefined && { successor }),
      ms: elapsedMs(timer, startedAt),
    };
    return { ...healed, evidence };
  }

  async heal(): Promise<FaultOutcome> {
    if (!this.#links.areCut()) return skipped('no leader is isolated');
    const heal = () => this.#links.heal();
    const outcome = await changeNet(this.#context.timer, heal, 'not every link could be verified as healed');
    if (outcome.status === 'applied') this.#links.forget();
    return outcome;
  }

  async #awaitSuccessor(leader: Node, signal: AbortSignal): Promise<string | undefined> {
    const { timer } = this.#context;
    const startedAt = timer.now();
    while (!signal.aborted && elapsedMs(timer, startedAt) < electionMs) {
      const successor = (await runningLeaders(this.#context, signal)).find((name) => name !== leader.name);
      if (successor !== undefined) return successor;
      await timer.sleep(pollMs, signal);
    }
    return undefined;
  }

  /** The change must then be rolled back from a compacted log. */
  async #takeSnapshots(signal: AbortSignal): Promise<void> {
    const snapshots = roleTraitsOf(this.#context.system).administration?.snapshots;
    if (snapshots === undefined) return;
    const take = (late: AbortSignal) =>
      Promise.allSettled(
        runningNodes(this.#context).map((node) => snapshots.take(node, late, { keepEntries: 0 })),
      );
    await withTimeout(this.#context.timer, snapshotMs, take, signal);
  }
}
