// Finds nodes that listen, but let calls time out at the end of a run. A node that refuses calls does answer.

import type { Call, Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { defined } from '../../core/defined.ts';
import type { Node, NodeName } from '../../core/environment.ts';
import { nanosPerMs, type Timer, withTimeout } from '../../core/time/clock.ts';
import type { TestPlan } from '../test-plan.ts';

const minTimeoutMs = 5_000;

export class SilentNodes {
  readonly #plan: TestPlan;
  readonly #timer: Timer;
  readonly #invocations = new Map<Op['process'], Op>();
  /** A call that has succeeded on the node, if possible a read. */
  readonly #samples = new Map<NodeName, Op>();
  readonly #timedOut = new Set<NodeName>();
  readonly #answered = new Set<NodeName>();

  constructor(plan: TestPlan, timer: Timer) {
    this.#plan = plan;
    this.#timer = timer;
  }

  /** Only later answers count. */
  markHealed(): void {
    this.#answered.clear();
  }

  observe(op: Op): void {
    if (op.type === 'invoke') return void this.#invocations.set(op.process, op);
    const invocation = this.#invocations.get(op.process);
    this.#invocations.delete(op.process);
    if (invocation?.node === undefined) return;
    const { node } = invocation;
    const { summary, workload } = this.#plan;
    // A timer may fire a little early.
    const isTimeout = op.type !== 'ok' && op.time - invocation.time >= 0.9 * summary.opTimeoutMs * nanosPerMs;
    if (isTimeout) this.#timedOut.add(node);
    else this.#timedOut.delete(node);
    // A node may answer a few calls after its restart, and then hang.
    if (isTimeout) this.#answered.delete(node);
    if (op.type !== 'ok') return;
    this.#answered.add(node);
    if (!this.#samples.has(node) || isRead(invocation, workload.reads)) this.#samples.set(node, invocation);
  }

  /** A suspect gets another call, since it may only have been catching up. The history has ended, so the call cannot affect it. */
  async isSilent(node: Node, signal: AbortSignal): Promise<boolean> {
    const sample = this.#samples.get(node.name);
    if (sample === undefined || this.#answered.has(node.name) || !this.#timedOut.has(node.name)) return false;
    const { system, workload, summary } = this.#plan;
    const call: Call = { f: sample.f, ...defined({ key: sample.key, value: sample.value }) };
    const ask = async (late: AbortSignal) => {
      const client = await system.openClient(node, late, workload.object);
      return client.invoke(call, late).finally(() => void client.close().catch(() => {}));
    };
    const timeoutMs = Math.max(minTimeoutMs, summary.opTimeoutMs);
    return withTimeout(this.#timer, timeoutMs, ask, signal).then(
      (outcome) => outcome === undefined,
      () => false,
    );
  }
}
