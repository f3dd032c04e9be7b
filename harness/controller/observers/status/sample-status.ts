// Samples the status of all nodes during a run: once a second, and more often after each fault and each heal. A storm has too many
// of those, so it gets more only at its end.

import type { Op } from '../../../../checkers/history/operation.ts';
import type { Node } from '../../../core/environment.ts';
import { errorText } from '../../../core/error-text.ts';
import { UsageError } from '../../../core/errors.ts';
import type { System } from '../../../core/system.ts';
import { type Clock, type Timer, withTimeout } from '../../../core/time/clock.ts';
import type { StatusLine, StatusSample } from '../../../facts/status-lines.ts';
import { type Conditions, conditionsAfter, stormPollMs } from '../../../facts/storm-conditions.ts';

const minIntervalMs = 40;
const maxIntervalMs = 1_000;
const timeoutMs = 1_000;

interface SamplerOptions {
  readonly status: NonNullable<System['status']>;
  readonly nodes: readonly Node[];
  /** The clock of the history. */
  readonly clock: Clock;
  readonly timer: Timer;
  readonly mayPoll?: (node: string) => boolean;
  readonly write: (line: StatusLine) => void;
  /** Called once if the adapter returns something that is not a status. */
  readonly onAdapterError: (error: UsageError) => void;
}

export interface StatusSampler {
  /** All so far, in order. */
  readonly samples: readonly StatusSample[];
  /** Must receive every event of the history. */
  observe(op: Op): void;
  /** Takes a last sample, when the nodes are idle and most likely at the same index. Never rejects. */
  stop(): Promise<void>;
  /** Takes another sample after `stop`. Never rejects. */
  sampleAgain(): Promise<void>;
}

export function sampleStatus({
  status,
  nodes,
  clock,
  timer,
  mayPoll,
  write,
  onAdapterError,
}: SamplerOptions): StatusSampler {
  /** One request at a time for each node, so that its samples are in order. */
  const inFlight = new Map<Node, Promise<void>>();
  const samples: StatusSample[] = [];
  const failed = new Set<Node>();
  let wake = new AbortController();
  let intervalMs = maxIntervalMs;
  let storm: Conditions | undefined;
  let isStopped = false;
  let isBroken = false;

  async function sample(node: Node): Promise<void> {
    try {
      const reported = await withTimeout(timer, timeoutMs, (late) => status(node, late));
      if (reported === undefined) throw new Error(`no answer within ${timeoutMs} ms`);
      const taken = { time: clock.now(), node: node.name, ...reported };
      samples.push(taken);
      write(taken);
    } catch (error) {
      if (error instanceof UsageError && !isBroken) onAdapterError(error);
      isBroken ||= error instanceof UsageError;
      // Faults make most errors expected. The first one explains a node that never answered.
      if (!failed.has(node)) write({ time: clock.now(), node: node.name, error: errorText(error) });
      failed.add(node);
    }
  }

  /** All nodes at the same moment, so that their hashes are often comparable. */
  function sampleAll(): void {
    for (const node of nodes) {
      if (isBroken || inFlight.has(node) || mayPoll?.(node.name) === false) continue;
      inFlight.set(
        node,
        sample(node).finally(() => inFlight.delete(node)),
      );
    }
  }

  async function loop(): Promise<void> {
    for (;;) {
      sampleAll();
      const waitMs = Math.max(intervalMs, stormPollMs(storm));
      intervalMs = Math.min(maxIntervalMs, 2.5 * intervalMs);
      wake = new AbortController();
      await timer.sleep(waitMs, wake.signal);
      if (isStopped) return;
    }
  }

  async function sampleAgain(): Promise<void> {
    sampleAll();
    await Promise.all(inFlight.values());
  }

  const looping = loop();
  return {
    samples,
    sampleAgain,
    observe(op) {
      const { process, type, f } = op;
      storm = conditionsAfter(storm, op);
      if (storm !== undefined) return;
      if (process !== 'nemesis' || type === 'invoke' || f === 'phase') return;
      intervalMs = minIntervalMs;
      wake.abort('fault');
    },
    async stop() {
      isStopped = true;
      wake.abort('stopped');
      await looping;
      await sampleAgain();
    },
  };
}
