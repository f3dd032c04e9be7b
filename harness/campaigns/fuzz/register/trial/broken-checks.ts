// The checks that only a trial of the built-in register makes: Raft's rules, its last phase, and a bound on its events.

import { liveness } from '../../../../../checkers/faults/liveness.ts';
import type { History } from '../../../../../checkers/history/history.ts';
import type { BrokenRule } from '../../../../../cluster/built-in/simulator/oracles/raft-oracle.ts';
import { damagedNodes } from '../../../../run/nemesis/files/damaged-nodes.ts';
import { invariants } from '../../../../run/status/invariant-checker.ts';
import type { BrokenCheck } from '../../../../run/verdict/recorded-facts.ts';
import { livenessFailures } from './liveness.ts';

interface Watched {
  readonly concurrency: number;
  readonly broken: BrokenRule | undefined;
  /** Nodes that stay broken until the end of the run. */
  readonly left: ReadonlySet<string>;
  readonly storm: Error | undefined;
}

export function brokenChecksOf(
  history: History,
  { concurrency, broken, left, storm }: Watched,
): readonly BrokenCheck[] {
  // A node with damaged data may refuse to start for ever, and then the others may be too few.
  const [stall] = damagedNodes(history).size === 0 ? livenessFailures(history, concurrency, left) : [];
  return [
    ...(broken === undefined
      ? []
      : [
          {
            check: invariants,
            rule: broken.rule,
            sentence: `${broken.rule}: ${broken.summary}, at ${(broken.atUs / 1e6).toFixed(3)} s`,
          },
        ]),
    ...(stall === undefined ? [] : [{ check: liveness, sentence: stall }]),
    ...(storm === undefined ? [] : [{ check: 'storm', sentence: storm.message }]),
  ];
}
