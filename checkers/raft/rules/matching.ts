// §5.3: the same index and term mean the same entry, and the same entry before it.

import { DefaultMap, RecentMap } from '../collections.ts';
import { type Append, entryText, type Position } from '../events.ts';
import { is, type MessageStep, type Step } from '../steps.ts';
import { type Finding, finding, type Knowledge, type Reign } from './knowledge.ts';

interface SeenEntry {
  readonly term: number;
  readonly hash: string | undefined;
  readonly bytesHash: string | undefined;
  /** The term of the entry before it; 0 if that is not known. */
  readonly before: number;
  readonly node: string;
  readonly at: number;
}

/** The indexes between which a leader has sent entries of one term, and the steps that showed the two ends. */
interface Span {
  from: number;
  to: number;
  fromAt: number;
  toAt: number;
}

/** An entry is compared with its copies until this many later indexes have been sent. */
const maxRememberedIndexes = 10_000;

export class MatchingRules {
  readonly #knowledge: Knowledge;
  readonly #byIndex = new RecentMap<number, readonly SeenEntry[]>(maxRememberedIndexes);
  /** By reign and term. */
  readonly #spans = new DefaultMap<Reign, Map<number, Span>>(() => new Map());

  constructor(knowledge: Knowledge) {
    this.#knowledge = knowledge;
  }

  check(step: Step): Finding | undefined {
    if (!is(step, 'send', 'append', 'snapshot')) return undefined;
    const { message, node, number } = step;
    const reign = this.#knowledge.reignOf(node, message.term);
    if (reign === undefined) return undefined;
    return message.type === 'snapshot'
      ? this.#inLeadersLog(reign, message.last, number)
      : this.#inAppend(reign, step, message);
  }

  #inAppend(reign: Reign, { node, number: at }: MessageStep, { prev, entries }: Append): Finding | undefined {
    if (prev === undefined) return undefined;
    let found = this.#inLeadersLog(reign, prev, at);
    let before = prev.term;
    for (const [i, { term, hash, bytesHash }] of entries.entries()) {
      const index = prev.index + 1 + i;
      found ??=
        this.#inLeadersLog(reign, { index, term }, at) ??
        this.#inAllLogs(index, { term, hash, bytesHash, before, node, at });
      before = term;
    }
    return found && { ...found, stated: { lastIndex: prev.index + entries.length } };
  }

  /** A leader only appends to its log. */
  #inLeadersLog(reign: Reign, { index, term }: Position, at: number): Finding | undefined {
    if (term === 0 || this.#knowledge.mayBeDeposed(reign)) return undefined;
    const spans = this.#spans.of(reign);
    for (const [other, { from, to, fromAt, toAt }] of spans) {
      if (other === term || index < from || index > to) continue;
      const fact = `as the leader of term ${reign.term}, ${reign.leader} had entry ${index} in term ${other}, and later gave it the term ${term}`;
      return finding('diverged', fact, [fromAt, toAt], index);
    }
    const span = spans.get(term);
    if (span === undefined) spans.set(term, { from: index, to: index, fromAt: at, toAt: at });
    else if (index < span.from) [span.from, span.fromAt] = [index, at];
    else if (index > span.to) [span.to, span.toAt] = [index, at];
    return undefined;
  }

  #inAllLogs(index: number, seen: SeenEntry): Finding | undefined {
    const { term } = seen;
    if (term === 0 || this.#knowledge.hasLostState) return undefined;
    const earlier = this.#byIndex.get(index) ?? [];
    const first = earlier.find((each) => each.term === term);
    if (first === undefined) {
      this.#byIndex.set(index, earlier.concat(seen));
      return undefined;
    }
    const difference = differenceOf(first, seen);
    // Bytes that we cannot decode may encode one command in several ways, so copies that differ only in those decide nothing.
    if (difference !== undefined || first.bytesHash === seen.bytesHash) this.#knowledge.count('diverged');
    if (difference === undefined) return undefined;
    const who = first.node === seen.node ? seen.node : `${first.node} and ${seen.node}`;
    return finding('diverged', `${who} sent ${entryText({ index, term })} ${difference}`, [first.at], index);
  }
}

function differenceOf(a: SeenEntry, b: SeenEntry): string | undefined {
  if (a.hash !== undefined && b.hash !== undefined && a.hash !== b.hash) return 'with two different commands';
  if (a.before === 0 || b.before === 0 || a.before === b.before) return undefined;
  return `after an entry of term ${a.before}, and after one of term ${b.before}`;
}
