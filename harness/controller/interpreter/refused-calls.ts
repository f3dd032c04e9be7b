// --avoid-refusals: leaves out most of the calls that a node keeps refusing while another node accepts them, such as writes to a
// standby. Each would cost a new connection, and show nothing new. Pure.

import type { Call, Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { NodeName } from '../../core/environment.ts';
import { RefusalStreaks } from '../../core/refusal-streaks.ts';
import type { Planned } from '../../generator/generator.ts';

const refusalCodes: readonly unknown[] = ['refused', 'no-client'];

export class RefusedCalls {
  readonly #nodeOf: (thread: number) => NodeName;
  readonly #reads: readonly string[] | undefined;
  readonly #streaks = new RefusalStreaks();
  /** By kind of call, the nodes that accepted their latest one. */
  readonly #accepting = new Map<string, Set<NodeName | undefined>>();
  /** By process. A completion may name another node, and lack the call's value. */
  readonly #invocations = new Map<Op['process'], Op>();
  /** The warm-up and the end of the run are compared with each other, so they get all calls. */
  #isMainPhase = false;

  constructor(nodeOf: (thread: number) => NodeName, reads?: readonly string[]) {
    this.#nodeOf = nodeOf;
    this.#reads = reads;
  }

  /** Must receive every event of the history. */
  observe(op: Op): void {
    if (op.process === 'nemesis') return this.#observeNemesis(op);
    if (op.type === 'invoke') return void this.#invocations.set(op.process, op);
    const invocation = this.#invocations.get(op.process) ?? op;
    this.#invocations.delete(op.process);
    const kind = this.#kindOf(invocation);
    this.#streaks.record(`${invocation.node} ${kind}`, refusalCodes.includes(op.error?.code));
    const accepting = this.#accepting.getOrInsert(kind, new Set());
    if (op.type === 'ok') accepting.add(invocation.node);
    else accepting.delete(invocation.node);
  }

  /** Call this once for each planned call. */
  isLeftOut({ thread, call }: Planned): boolean {
    if (thread === 'nemesis' || !this.#isMainPhase) return false;
    const kind = this.#kindOf(call);
    // While no node accepts a call, any of them may be the first to do so.
    if ((this.#accepting.get(kind)?.size ?? 0) === 0) return false;
    return this.#streaks.holdsBack(`${this.#nodeOf(thread)} ${kind}`);
  }

  /** Any fault or heal may change what a node accepts. */
  #observeNemesis({ type, f, value }: Op): void {
    if (f === 'phase' && type === 'invoke') this.#isMainPhase = value === 'main';
    this.#streaks.clear();
  }

  #kindOf(call: Call): string {
    return isRead(call, this.#reads) ? `${call.f} that reads` : call.f;
  }
}
