// Follows which nodes lead during a run. Each node is asked twice a second, unless the environment sees the claims itself.

import { setMaxListeners } from 'node:events';
import type { Environment, Node } from '../../../core/environment.ts';
import { type Clock, type Timer, withTimeout } from '../../../core/time/clock.ts';
import { isInferredBasis, type LeaderLine } from '../../../facts/leader-claims.ts';
import type { Leaders } from '../../../nemesis/leaders/find-leaders.ts';

export const leaderPollMs = 500;
const ASKING_MS = 1_000;
/** A line at least this often: the wall clock may be corrected during a long run. */
const BEAT_MS = 10_000;

interface WatchOptions {
  /** Says whether this node leads. */
  readonly find: (node: Node, signal: AbortSignal) => Promise<Leaders>;
  readonly nodes: readonly Node[];
  /** The history's clock. */
  readonly clock: Clock;
  readonly timer: Timer;
  readonly mayPoll?: (node: string) => boolean;
  readonly minPollMs?: () => number;
  readonly wallMs: () => number;
  readonly write: (line: LeaderLine) => void;
  /**
   * Provided by environments that observe claims directly. Nodes are then not polled, and a single line relates the clocks.
   */
  readonly watchClaims?: Environment['watchClaims'];
}

/** Starts at once. Nodes are asked independently of each other. `stop` resolves when no request is left, and never rejects. */
export function watchLeaders(options: WatchOptions): { stop(): Promise<void> } {
  const { find, nodes, clock, timer, mayPoll, minPollMs, wallMs, write, watchClaims } = options;
  const end = new AbortController();
  // One listener for each node is expected.
  setMaxListeners(0, end.signal);
  const tell = (what: Pick<LeaderLine, 'node' | 'term' | 'isInferred'>): void =>
    write({ time: clock.now(), wallMs: wallMs(), ...what });
  const tellClaim = (node: string, term: number | undefined, isInferred = false): void =>
    tell({ node, ...(term === undefined ? {} : { term, ...(isInferred && { isInferred }) }) });

  if (watchClaims !== undefined) {
    tell({});
    const stop = watchClaims((node, term) => tellClaim(node, term));
    return { stop: async () => stop() };
  }

  async function watch(node: Node): Promise<void> {
    let known: number | undefined;
    for (; !end.signal.aborted; await timer.sleep(Math.max(leaderPollMs, minPollMs?.() ?? 0), end.signal)) {
      if (mayPoll?.(node.name) === false) continue;
      const { claims = [], basis } = (await ask(node)) ?? {};
      const term = claims[0]?.term;
      if (end.signal.aborted) return;
      if (term !== known) tellClaim(node.name, term, isInferredBasis(basis));
      known = term;
    }
  }

  function ask(node: Node): Promise<Leaders | undefined> {
    return withTimeout(timer, ASKING_MS, (late) => find(node, late), end.signal).catch(() => undefined);
  }

  async function beat(): Promise<void> {
    while (!end.signal.aborted) {
      tell({});
      await timer.sleep(BEAT_MS, end.signal);
    }
  }

  const loops = [beat(), ...nodes.map(watch)];
  return {
    async stop() {
      end.abort();
      await Promise.all(loops);
    },
  };
}
