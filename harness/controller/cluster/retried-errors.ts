// Collects the errors that nodes retry while they start. Followers refuse calls even in a healthy cluster, so the error that
// explains a failed start may come from one node only.

import type { NodeName } from '../../core/environment.ts';
import { kindOfError } from '../../core/error-kind.ts';

export interface RetriedError {
  readonly text: string;
  readonly nodes: readonly NodeName[];
}

interface Sighting {
  readonly node: NodeName;
  readonly text: string;
  /** Absent for a wait, such as that for the node's port. */
  readonly rank: number | undefined;
}

const maxShown = 4;
/** Of one node. Messages may have tokens that make each one distinct. */
const maxKept = 20;

export class RetriedErrors {
  /** By node and kind of error, with the latest last. */
  readonly #seen = new Map<NodeName, Map<string, Sighting>>();

  add(node: NodeName, text: string, rank?: number): void {
    // A wait matters only while it lasts.
    const kept = [...(this.#seen.get(node) ?? [])].filter(
      ([kind, each]) => each.rank !== undefined && kind !== kindOfError(text),
    );
    this.#seen.set(node, new Map([...kept.slice(-maxKept), [kindOfError(text), { node, text, rank }]]));
  }

  /** The node is ready. */
  forget(node: NodeName): void {
    this.#seen.delete(node);
  }

  /** `text` is the error with which `node` gave up. It stands in for the waits, since it explains them in full. */
  mostTellingFirst(node: NodeName, text: string): readonly RetriedError[] {
    const ofCalls = [...this.#seen.values()].flatMap((errors) =>
      [...errors.values()].toReversed().filter(({ rank }) => rank !== undefined),
    );
    const isListed = ofCalls.some((each) => each.node === node && each.text === text);
    const all = [...(isListed ? [] : [{ node, text, rank: 0 }]), ...ofCalls];
    const ranked = all.toSorted((a, b) => (b.rank ?? 0) - (a.rank ?? 0));
    return [...Map.groupBy(ranked, (each) => kindOfError(each.text)).values()]
      .slice(0, maxShown)
      .map((alike) => ({ text: alike[0]?.text ?? '', nodes: [...new Set(alike.map((each) => each.node))] }));
  }
}

/** Such as `write: writes must use PUT; on n1, n2: read: not the leader`. The caller names the first node. */
export function describeErrors([first, ...others]: readonly RetriedError[]): string {
  const [, ...alike] = first?.nodes ?? [];
  return [
    `${first?.text}${alike.length === 0 ? '' : ` (also on ${alike.join(', ')})`}`,
    ...others.map(({ text, nodes }) => `on ${nodes.join(', ')}: ${text}`),
  ].join('; ');
}
