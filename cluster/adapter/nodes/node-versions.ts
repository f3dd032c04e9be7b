// Which version each node of a store runs.

import type { Node } from '../../../harness/core/environment.ts';
import type { RunningVersion } from '../../../harness/core/system.ts';

export class NodeVersions {
  /** Oldest first. */
  readonly #names: readonly string[];
  readonly #chosen = new Map<Node, string>();
  readonly #started = new Map<Node, RunningVersion>();

  constructor(names: readonly string[]) {
    this.#names = names;
  }

  /** The version for the node's next start. */
  chosen(node: Node): string {
    return this.#chosen.get(node) ?? this.#names.at(-1) ?? '';
  }

  choose(node: Node, version: string): void {
    this.#chosen.set(node, version);
  }

  /** The version of the node's latest process. */
  started(node: Node): RunningVersion | undefined {
    return this.#started.get(node);
  }

  /** A restart on the same version still finds the data of a newer one, so it keeps `downgradedFrom`. */
  recordStart(node: Node, version: string): void {
    const previous = this.#started.get(node)?.version;
    if (previous === version) return;
    const isDowngrade =
      previous !== undefined && this.#names.indexOf(version) < this.#names.indexOf(previous);
    this.#started.set(node, { version, ...(isDowngrade && { downgradedFrom: previous }) });
  }

  reset(node: Node): void {
    this.#chosen.delete(node);
    this.#started.delete(node);
  }
}
