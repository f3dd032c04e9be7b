// Code that seldom runs, such as an election or the installation of a snapshot. Only the simulator for Linux binaries sees it.

import type { NodeName } from './environment.ts';

/** The target of a fault that hits a node as it reaches such code. */
export const rareCodeTarget = 'rare-code';

export interface Hold {
  readonly node: NodeName;
  /** A function, or a line of the node's output. */
  readonly place: string;
}

export interface RareCode {
  /** Starts to learn which code is common. A fault that needs rare code does that too, but then finds none for a while. */
  watch(): void;
  /**
   * Waits until these nodes have reached `count` rare places, and holds that thread for long enough to inject a fault. Resolves to
   * undefined at the timeout.
   */
  awaitPlace(nodes: readonly NodeName[], count: number, timeoutMs: number): Promise<Hold | undefined>;
}
