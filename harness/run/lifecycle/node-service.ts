// Finds nodes that listen at the end of a run, but no longer serve the calls that they served before.

import type { Call, Op, OpError, Outcome } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { defined } from '../../core/defined.ts';
import type { Node, NodeName } from '../../core/environment.ts';
import { errorText } from '../../core/error-text.ts';
import { clientNodes } from '../../core/roles.ts';
import { nanosPerMs, type Timer, withTimeout } from '../../core/time/clock.ts';
import type { TestPlan } from '../test-plan.ts';

const minTimeoutMs = 5_000;
const kinds = ['reads', 'writes'] as const;
/** Unlike a poll or a read at a revision, these must succeed when they are repeated on a new connection. */
const plainReads = ['read', 'get'];

type Kind = (typeof kinds)[number];

/** How one node has handled one kind of call. */
interface Service {
  /** A call that has succeeded. */
  sample?: Call;
  /** Whether all of the calls that completed before the first fault succeeded. Absent if there were none. */
  wasFlawless?: boolean;
  hasSucceededSinceHeal: boolean;
  failuresInARow: number;
  endedInTimeout: boolean;
}

export class NodeService {
  readonly #plan: TestPlan;
  readonly #timer: Timer;
  readonly #invocations = new Map<Op['process'], Op>();
  readonly #services = new Map<string, Service>();
  #isBeforeFaults = true;

  constructor(plan: TestPlan, timer: Timer) {
    this.#plan = plan;
    this.#timer = timer;
  }

  markHealed(): void {
    for (const service of this.#services.values()) service.hasSucceededSinceHeal = false;
  }

  observe(op: Op): void {
    if (op.process === 'nemesis') return void (this.#isBeforeFaults &&= op.f === 'phase');
    if (op.type === 'invoke') return void this.#invocations.set(op.process, op);
    const invocation = this.#invocations.get(op.process);
    this.#invocations.delete(op.process);
    const kind = invocation && this.#kindOf(invocation);
    if (invocation?.node === undefined || kind === undefined) return;
    const service = this.#serviceOf(invocation.node, kind);
    const isOk = op.type === 'ok';
    // A timer may fire a little early.
    const isLate = op.time - invocation.time >= 0.9 * this.#plan.summary.opTimeoutMs * nanosPerMs;
    service.endedInTimeout = !isOk && (isLate || isTimeout(op.error));
    service.failuresInARow = isOk ? 0 : service.failuresInARow + 1;
    service.hasSucceededSinceHeal ||= isOk;
    if (this.#isBeforeFaults) service.wasFlawless = isOk && service.wasFlawless !== false;
    const { f, key, value } = invocation;
    if (isOk && (service.sample === undefined || plainReads.includes(f)))
      service.sample = { f, ...defined({ key, value }) };
  }

  /**
   * What the node no longer serves, as a clause. A suspect gets another call, since it may only have been catching up. The history
   * has ended, so that call cannot affect it.
   */
  async findOutage(node: Node, signal: AbortSignal): Promise<string | undefined> {
    for (const kind of kinds) {
      const { sample, hasSucceededSinceHeal, failuresInARow, endedInTimeout } = this.#serviceOf(
        node.name,
        kind,
      );
      if (sample === undefined || failuresInARow < (hasSucceededSinceHeal ? 2 : 1)) continue;
      const mustSucceed = plainReads.includes(sample.f) && this.#didEveryNodeServeReads();
      if (!endedInTimeout && !mustSucceed) continue;
      const outcome = await this.#ask(node, sample, signal);
      if (outcome.type === 'ok') continue;
      if (isTimeout(outcome.error)) return `its ${kind} time out`;
      if (mustSucceed)
        return `its reads fail: ${outcome.error?.message ?? outcome.error?.code ?? 'no reply'}`;
    }
    return undefined;
  }

  /** Otherwise only a leader may serve, and a deposed one is right to refuse. */
  #didEveryNodeServeReads(): boolean {
    return clientNodes(this.#plan.summary).every(
      (name) => this.#serviceOf(name, 'reads').wasFlawless === true,
    );
  }

  /** Other calls may block by design, as a dequeue or an acquire does. */
  #kindOf(call: Op): Kind | undefined {
    const { reads, progressCalls = [] } = this.#plan.workload;
    if (isRead(call, reads)) return 'reads';
    return progressCalls.includes(call.f) ? 'writes' : undefined;
  }

  #serviceOf(node: NodeName, kind: Kind): Service {
    const key = `${kind} ${node}`;
    const service = this.#services.get(key) ?? {
      hasSucceededSinceHeal: false,
      failuresInARow: 0,
      endedInTimeout: false,
    };
    this.#services.set(key, service);
    return service;
  }

  async #ask(node: Node, call: Call, signal: AbortSignal): Promise<Outcome> {
    const { system, workload, summary } = this.#plan;
    const invoke = async (late: AbortSignal) => {
      const client = await system.openClient(node, late, workload.object);
      return client.invoke(call, late).finally(() => void client.close().catch(() => {}));
    };
    try {
      const outcome = await withTimeout(
        this.#timer,
        Math.max(minTimeoutMs, summary.opTimeoutMs),
        invoke,
        signal,
      );
      return outcome ?? { type: 'info', error: { code: 'timeout' } };
    } catch (error) {
      return { type: 'info', error: { code: 'error', message: errorText(error) } };
    }
  }
}

/** A driver or a proxy may give up before `--op-timeout`. */
function isTimeout(error: OpError | undefined): boolean {
  return (
    error !== undefined && /timed?[ _-]?out|deadline.?exceeded/i.test(`${error.code} ${error.message ?? ''}`)
  );
}
