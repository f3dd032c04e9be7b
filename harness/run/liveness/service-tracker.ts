// Tracks whether each kind of call is served, after the last heal, by as many nodes of each role as before the first fault. Counting
// nodes allows a new leader or a standby to take over. Pure.

import type { LostService } from '../../../checkers/faults/liveness.ts';
import { awaitLeaderCall } from '../../../checkers/faults/unrecovered-nodes.ts';
import type { Op, Process } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';

/** A node that is reliable before the faults fails no more than this share of its calls, once it has begun to serve. */
const maxFailedShare = 0.2;
/** One failure after a success may be bad luck. */
const minFailuresOfRelapse = 2;

/** How one node has handled one kind of call. */
interface Tally {
  /** Before the first fault, from its first success on. */
  calls: number;
  successes: number;
  /** The latest success, and the first one if failures came before it. */
  succeededAt?: number;
  tookOverAt?: number;
  /** After the last heal. */
  servedAt?: number;
  failedAt?: number;
  failuresInARow: number;
  error?: string | undefined;
}

/** One kind of call in one role. A call that often fails, as a transaction may, still must not begin to time out. */
interface Service {
  readonly f: string;
  readonly needs: 'success' | 'reply';
  readonly tallies: ReadonlyMap<NodeName, Tally>;
  /** The nodes that served it before the faults, and how many must do so again. */
  before: { readonly nodes: readonly NodeName[]; readonly count: number };
}

export interface Shortfall {
  /** The nodes whose calls have failed during the wait. Empty if the nodes that are missing have not been tried enough. */
  readonly lost: readonly LostService[];
}

export class ServiceTracker {
  readonly #services: readonly Service[];
  readonly #isGone: (node: NodeName) => boolean;
  readonly #invocations = new Map<Process, Op>();
  #phase: 'before' | 'faults' | 'healed' = 'before';
  #healedAt = 0;

  /** `roles` has the nodes of each role that clients call. Nodes for which `isGone` holds owe nothing. */
  constructor(
    calls: readonly string[],
    roles: readonly (readonly NodeName[])[],
    isGone: (node: NodeName) => boolean,
  ) {
    this.#isGone = isGone;
    this.#services = roles.flatMap((nodes) =>
      calls.flatMap((f) =>
        (['success', 'reply'] as const).map((needs) => ({
          f,
          needs,
          tallies: new Map(nodes.map((node) => [node, { calls: 0, successes: 0, failuresInARow: 0 }])),
          before: { nodes: [], count: 0 },
        })),
      ),
    );
  }

  /** Must receive every event of the history. */
  observe(op: Op): void {
    if (op.process === 'nemesis') return this.#observeNemesis(op);
    if (op.type === 'invoke') return void this.#invocations.set(op.process, op);
    // A client may report another node as the one that answered.
    const { node = '', time: invokedAt = 0 } = this.#invocations.get(op.process) ?? {};
    this.#invocations.delete(op.process);
    if (this.#phase === 'faults') return;
    for (const { f, needs, tallies } of this.#services) {
      const tally = f === op.f ? tallies.get(node) : undefined;
      if (tally === undefined) continue;
      const isServed = needs === 'success' ? isAnswer(op) : !isTimeout(op);
      if (this.#phase === 'before') {
        if (isServed && tally.successes === 0 && tally.failedAt !== undefined) tally.tookOverAt = op.time;
        tally[isServed ? 'succeededAt' : 'failedAt'] = op.time;
        tally.successes += Number(isServed);
        tally.calls += Number(tally.successes > 0);
      } else if (!isServed) {
        Object.assign(tally, { failedAt: op.time, error: isTimeout(op) ? undefined : errorOf(op) });
        tally.failuresInARow++;
      } else if (invokedAt >= this.#healedAt) Object.assign(tally, { servedAt: op.time, failuresInARow: 0 });
    }
  }

  #observeNemesis({ f, type, time }: Op): void {
    if (type !== 'invoke') return;
    // Also at the end of the warm-up, since a node may stop serving without any fault.
    if (this.#phase === 'before')
      for (const service of this.#services) service.before = largerBaseline(service);
    if (f === awaitLeaderCall) [this.#phase, this.#healedAt] = ['healed', time];
    else if (f !== 'phase' && this.#phase === 'before') this.#phase = 'faults';
  }

  /** Undefined if the system serves as before. During a wait that began at `since`, one success settles a node. */
  shortfall(since = Infinity): Shortfall | undefined {
    const short = this.#services.flatMap(({ f, tallies, before }) => {
      const present = [...tallies].filter(([node]) => !this.#isGone(node));
      const needed = Math.min(before.count, present.length);
      const waiting = present.filter(
        ([, { servedAt, failuresInARow }]) =>
          servedAt === undefined || (failuresInARow >= minFailuresOfRelapse && servedAt < since),
      );
      if (present.length - waiting.length >= needed) return [];
      const failing = waiting.filter(([, { failedAt = -Infinity }]) => failedAt >= since);
      const blamed =
        present.length - failing.length < needed
          ? failing.filter(([node]) => before.nodes.includes(node))
          : [];
      return [
        blamed.map(([node, { error }]): LostService => ({ node, f, ...(error !== undefined && { error }) })),
      ];
    });
    return short.length === 0 ? undefined : { lost: short.flat() };
  }
}

/** If a node has served only some of its calls, success does not depend on the node alone, and one node is enough. */
function largerBaseline({ tallies, before }: Service): Service['before'] {
  // A leader that another node has replaced does not serve beside it.
  const takeover = Math.max(0, ...[...tallies.values()].map(({ tookOverAt = 0 }) => tookOverAt));
  const serving = [...tallies].filter(([, { succeededAt = -1 }]) => succeededAt >= takeover);
  const isErratic = serving.some(([, { calls, successes }]) => calls - successes > maxFailedShare * calls);
  const count = isErratic ? 1 : serving.length;
  return count >= before.count ? { nodes: serving.map(([node]) => node), count } : before;
}

/** A compare-and-set that found another value was answered too. */
function isAnswer({ type, found, error }: Op): boolean {
  return type === 'ok' || found !== undefined || error?.code === 'cas-mismatch';
}

/** A driver or a proxy may give up before `--op-timeout`. */
function isTimeout({ error }: Op): boolean {
  return (
    error !== undefined && /timed?[ _-]?out|deadline.?exceeded/i.test(`${error.code} ${error.message ?? ''}`)
  );
}

function errorOf({ error }: Op): string {
  return (error?.message ?? error?.code ?? 'no reply').split('\n', 1)[0]?.slice(0, 200) ?? '';
}
