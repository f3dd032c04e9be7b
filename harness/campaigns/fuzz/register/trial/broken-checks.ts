// The checks that only a trial of the built-in register makes: Raft's rules, its last phase, a bound on its events, and its feature.

import { liveness } from '../../../../../checkers/faults/liveness.ts';
import type { History } from '../../../../../checkers/history/history.ts';
import { describeUncaught } from '../../../../../cluster/built-in/simulator/node-errors.ts';
import type { BrokenRule } from '../../../../../cluster/built-in/simulator/oracles/raft-oracle.ts';
import type { BrokenCheck } from '../../../../facts/recorded-facts.ts';
import { damagedNodes } from '../../../../verdict/details.ts';
import { featuresCheck, invariants } from '../../../../verdict/names.ts';
import { livenessFailures } from './liveness.ts';
import type { Trial } from './trial.ts';
import { checkFeatureOf } from './trial-feature.ts';

interface Watched {
  readonly broken: BrokenRule | undefined;
  /** Nodes that stay broken until the end of the run. */
  readonly left: ReadonlySet<string>;
  readonly storm: Error | undefined;
  /** The error that ended the run, if any. */
  readonly error: unknown;
}

export async function brokenChecksOf(
  trial: Trial,
  history: History,
  watched: Watched,
): Promise<readonly BrokenCheck[]> {
  const { left, storm } = watched;
  // A node with damaged data may refuse to start for ever, and then the others may be too few.
  const [stall] = damagedNodes(history).size === 0 ? livenessFailures(history, trial.concurrency, left) : [];
  const failures = await checkFeatureOf(trial);
  return [
    ...brokenInvariants(watched),
    ...(stall === undefined ? [] : [{ check: liveness, sentence: stall }]),
    ...(storm === undefined ? [] : [{ check: 'storm', sentence: storm.message }]),
    ...failures.map(({ claim, sentence }) => ({ check: featuresCheck, rule: claim, sentence })),
  ];
}

function brokenInvariants({ broken, error }: Watched): readonly BrokenCheck[] {
  if (broken !== undefined) {
    const { rule, summary, atUs } = broken;
    return [{ check: invariants, rule, sentence: `${rule}: ${summary}, at ${(atUs / 1e6).toFixed(3)} s` }];
  }
  const sentence = describeUncaught(error);
  return sentence === undefined ? [] : [{ check: invariants, rule: 'error handling', sentence }];
}
