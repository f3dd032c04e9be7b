// Tells from the outcomes of writes which node leads: the one that acknowledges them while others refuse them. Pure.

import type { Op, Process } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { NodeName } from '../../core/environment.ts';
import { refusingNodes } from '../../facts/refusals.ts';

/** Undefined if the client went on to a node that did not refuse. */
function reasonOf(node: NodeName, op: Op): string | undefined {
  const last = node === op.node ? (op.error?.message ?? op.error?.code) : undefined;
  const text: unknown = Object(op.ext?.['refusals'])[node] ?? last;
  // Followers may name different leaders, terms or addresses. Three digits may be an HTTP status.
  return typeof text === 'string'
    ? text.replaceAll(/\d+/g, (digits) => (digits.length === 3 ? digits : ''))
    : undefined;
}

const maxAbortsInARow = 20;

/** The times of a node's first and latest acknowledgment since it last refused a write. */
interface Acknowledgments {
  readonly first: number;
  readonly last: number;
}

export class WriteEvidence {
  /** The node that acknowledged the last write. */
  lastWriter: NodeName | undefined;
  readonly #reads: readonly string[] | undefined;
  readonly #openWrites = new Map<Process, Op>();
  readonly #latest = new Map<NodeName, Acknowledgments | 'refused'>();
  readonly #reasons = new Map<NodeName, string>();
  /** How many writes the last writer has aborted since. */
  #aborts = 0;

  constructor(reads?: readonly string[]) {
    this.#reads = reads;
  }

  /** Must receive every event of the history. */
  observe(op: Op): void {
    const { process, type, node, time } = op;
    if (process === 'nemesis') return;
    if (type === 'invoke') {
      if (!isRead(op, this.#reads)) this.#openWrites.set(process, op);
      return;
    }
    const invocation = this.#openWrites.get(process);
    if (invocation === undefined) return;
    this.#openWrites.delete(process);
    for (const refusing of refusingNodes(invocation, op)) this.#noteRefusal(refusing, op);
    if (type !== 'ok' || node === undefined) return;
    const before = this.#latest.get(node);
    this.#latest.set(node, { first: typeof before === 'object' ? before.first : time, last: time });
    this.lastWriter = node;
    this.#aborts = 0;
  }

  /** A leader refuses some writes too, as after a conflict. It then gives another reason than its followers do. */
  #noteRefusal(node: NodeName, op: Op): void {
    const reason = reasonOf(node, op);
    const others = [...this.#reasons].flatMap(([other, given]) => (other === node ? [] : given));
    const isAbort =
      node === this.lastWriter && reason !== undefined && others.length > 0 && !others.includes(reason);
    if (isAbort && ++this.#aborts <= maxAbortsInARow) return;
    this.#latest.set(node, 'refused');
    if (reason !== undefined) this.#reasons.set(node, reason);
  }

  /** The only one of these nodes that has acknowledged writes since it began to, if another refuses them. Followers that forward writes hide it. */
  leaderAmong(nodes: readonly NodeName[]): NodeName | undefined {
    const accepting = nodes.flatMap((node) => {
      const seen = this.#latest.get(node);
      return typeof seen === 'object' ? { node, ...seen } : [];
    });
    const [latest, previous] = accepting.toSorted((a, b) => b.last - a.last);
    const isAlone = latest !== undefined && (previous === undefined || previous.last < latest.first);
    return isAlone && nodes.some((node) => this.#latest.get(node) === 'refused') ? latest.node : undefined;
  }
}
