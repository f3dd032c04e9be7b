// The anomalies that need no graph, by their standard names.

import type { Level } from './levels.ts';

export type DirectAnomalyName =
  | 'G1a'
  | 'G1b'
  | 'internal'
  | 'future read'
  | 'garbage read'
  | 'duplicate elements'
  | 'incompatible order'
  | 'dirty update';

/** The weakest levels that each anomaly violates. */
export const weakestBrokenBy: Readonly<Record<DirectAnomalyName, readonly Level[]>> = {
  'duplicate elements': ['read-uncommitted'],
  G1a: ['read-committed'],
  G1b: ['read-committed'],
  'future read': ['read-committed'],
  'garbage read': ['read-committed'],
  'incompatible order': ['read-committed'],
  'dirty update': ['read-committed'],
  internal: ['read-atomic', 'repeatable-read', 'snapshot-isolation'],
};

export interface DirectAnomaly {
  readonly name: DirectAnomalyName;
  readonly key: number;
  /** The code of the value that shows the anomaly. */
  readonly value: number;
  /** The operation that read the value; absent if only the version order shows the anomaly. */
  readonly read?: number;
  /** The operation that wrote the value. */
  readonly write?: number;
  /** Another operation that contradicts the read: an earlier one of the same transaction, or another read of the key. */
  readonly other?: number;
}

/** More examples of one anomaly are only counted. */
const maxExamples = 10;

export class AnomalyList {
  readonly #examples = new Map<DirectAnomalyName, DirectAnomaly[]>();
  readonly #counts = new Map<DirectAnomalyName, number>();

  add(anomaly: DirectAnomaly): void {
    const { name } = anomaly;
    this.#counts.set(name, this.count(name) + 1);
    const examples = this.#examples.get(name);
    if (examples === undefined) this.#examples.set(name, [anomaly]);
    else if (examples.length < maxExamples) examples.push(anomaly);
  }

  has(name: DirectAnomalyName): boolean {
    return this.#examples.has(name);
  }

  count(name: DirectAnomalyName): number {
    return this.#counts.get(name) ?? 0;
  }

  get names(): readonly DirectAnomalyName[] {
    return [...this.#examples.keys()];
  }

  examples(name: DirectAnomalyName): readonly DirectAnomaly[] {
    return this.#examples.get(name) ?? [];
  }
}
