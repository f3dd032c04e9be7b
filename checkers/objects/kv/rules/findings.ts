// The violations that the rules find, counted by kind, and the words that their sentences share.

import type { ElementFault, ViolationShape, WatchEvidence } from '../../../counterexample.ts';
import type { History } from '../../../history/history.ts';
import type { Json } from '../../../json.ts';
import { isExplained } from '../../../known-violations.ts';
import { valueText } from '../../../linearizability/explain/describe-operation.ts';
import { actor, earlier } from '../../../linearizability/explain/explanation.ts';
import type { Sighting } from '../facts/sightings.ts';
import { operationAt } from '../kv-text.ts';
import type { RevisionScale } from '../reading/revision-scale.ts';

export const watchKinds = [
  'unordered',
  'duplicated',
  'missed',
  'split',
  'early',
  'overtaken',
  'unseen',
] as const;

/** The guarantees that `--allow` can waive, worst violation first. */
export const kvKinds = [
  'unexpected',
  'decreased',
  'conflicting',
  'unchanged',
  'stale',
  'spurious',
  'inconsistent',
  ...watchKinds,
] as const;

export type Kind = (typeof kvKinds)[number];

export interface Finding {
  readonly shape: ViolationShape;
  readonly title: string;
  /** What happened, as a clause that follows the title. */
  readonly happened: string;
  readonly because: readonly string[];
  /** The invocations of the operations to show. The last one is the culprit. */
  readonly operations: readonly (number | undefined)[];
  /** What is wrong in the culprit's result. */
  readonly element: string;
  readonly fault: ElementFault['fault'];
  readonly watch?: WatchEvidence;
  /** For a revision that is too low. */
  readonly least?: number | undefined;
}

export class Findings {
  readonly counts = new Map<Kind, number>();
  /** The first finding of each kind. One whose shape is known gives way to one that the known shapes do not explain. */
  readonly first = new Map<Kind, Finding>();
  readonly history: History;
  readonly #scale: RevisionScale;
  readonly #known: readonly string[];

  constructor(history: History, scale: RevisionScale, known: readonly string[] = []) {
    this.#known = known;
    this.history = history;
    this.#scale = scale;
  }

  get total(): number {
    return [...this.counts.values()].reduce((sum, count) => sum + count, 0);
  }

  add(kind: Kind, describe: () => Finding): void {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
    const first = this.first.get(kind);
    if (first !== undefined && !this.#known.includes(first.shape)) return;
    const finding = describe();
    if (first === undefined || !isExplained(finding, this.#known)) this.first.set(kind, finding);
  }

  /** The node or process of the operation that was invoked at `id`. */
  actor(id: number): string {
    return actor(operationAt(this.history, id));
  }

  /** ` 4 ms earlier`. */
  earlier(first: number, second: number): string {
    return earlier(this.history, operationAt(this.history, first), operationAt(this.history, second));
  }

  revision(revision: number): string {
    return this.#scale.text(revision);
  }

  /** `the put of 5 to a/1 at revision 7`. */
  change(seen: Sighting): string {
    return `${writeNoun(seen)}${seen.revision === undefined ? '' : ` at revision ${this.revision(seen.revision)}`}`;
  }
}

/** `the put of 5 to a/1`, `the delete of a/1`. */
export function writeNoun({ key, value, isDelete }: Pick<Sighting, 'key' | 'value' | 'isDelete'>): string {
  if (isDelete) return `the delete of ${key}`;
  return value === undefined ? `a put to ${key}` : `the put of ${valueText(value)} to ${key}`;
}

/** `a/1 = 5`, `a/1 present`, `a/1 absent`. */
export function stateText(key: string, entry: { readonly value?: Json | undefined } | undefined): string {
  if (entry === undefined) return `${key} absent`;
  return entry.value === undefined ? `${key} present` : `${key} = ${valueText(entry.value)}`;
}
