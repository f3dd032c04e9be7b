// One attempt of the shrinker: a run that ends as soon as the wanted finding appears.

import type { Json } from '../../../../../checkers/json.ts';
import { watchCuts } from '../../../../../cluster/built-in/simulator/trace/watch-cuts.ts';
import type { World } from '../../../../../cluster/built-in/simulator/world/world.ts';
import type { ExplicitCall, ExplicitTrial } from '../trial/explicit-trial.ts';
import { type Finding, runTrial, type TrialResult } from '../trial/run-trial.ts';
import type { SavedFaults } from '../trial/saved-faults.ts';
import type { Trial } from '../trial/trial.ts';

export interface ShrinkCandidate {
  readonly finding: Finding;
  readonly result: TrialResult;
  /** Descriptions of the triggered faults that acted before the finding. */
  readonly happened: readonly string[];
  /** The actions of these faults, and all network cuts whatever their cause, as steps of the nemesis. */
  readonly triggered: readonly ExplicitCall[];
  /** Keeps a scenario going until the finding. Otherwise one that no client observes would need calls just to extend the run. */
  readonly until: Pick<ExplicitTrial, 'untilMs'>;
}

/** Margin after the finding, in milliseconds. */
const spareMs = 50;

/**
 * Undefined if no finding of this kind appeared. A run that was stopped early has a history that ends with the operation that
 * revealed the violation.
 */
export async function attempt(
  trial: Trial,
  wanted: Finding,
  scenario?: ExplicitTrial,
  faults?: SavedFaults,
): Promise<ShrinkCandidate | undefined> {
  let world: World | undefined;
  /** Start of the operations, in simulated time. */
  let zeroUs = 0;
  let brokenUs: number | undefined;
  const happened: string[] = [];
  const steps: { readonly atUs: number; readonly f: string; readonly value?: Json }[] = [];
  const result = await runTrial(
    trial,
    {
      scenario,
      faults,
      endsAt: wanted.kind,
      happened: (what) => happened.push(what),
      step: (f, value) => steps.push({ atUs: world?.time.nowUs ?? 0, f, value }),
      onBroken({ atUs }) {
        brokenUs = atUs;
      },
      onWorld(made) {
        world = made;
        watchCuts(made, (cut, atUs) => {
          // Each cut replaces the one before it, so the network is healed first.
          steps.push({ atUs, f: 'stop-partition' });
          if (cut.size > 0) steps.push({ atUs, f: 'start-partition', value: Object.fromEntries(cut) });
        });
      },
    },
    {
      observer: {
        op({ time }) {
          if (zeroUs === 0 && world !== undefined) zeroUs = world.time.nowUs - time / 1_000;
        },
      },
    },
  );
  const finding = sameKind(result, wanted);
  const sinceStart = (us: number): number => Math.max(0, us - zeroUs) / 1_000;
  const isInside = wanted.kind === 'invariant' && brokenUs !== undefined;
  return (
    finding && {
      finding,
      result,
      happened,
      triggered: steps.map(({ atUs, ...step }) => ({ atMs: sinceStart(atUs), thread: 'nemesis', ...step })),
      until: isInside ? { untilMs: Math.ceil(sinceStart(brokenUs ?? 0)) + spareMs } : {},
    }
  );
}

/** The first finding of the same kind. The same rule must be broken, too. */
export function sameKind({ findings }: TrialResult, wanted: Finding): Finding | undefined {
  return findings.find(({ kind, rule }) => kind === wanted.kind && rule === wanted.rule);
}

/** Indices of the invocations in the smallest counterexample; empty if the finding names no operations. */
export function operationsOfFinding({ result }: ShrinkCandidate): ReadonlySet<number> {
  const [least] = (result.run.result.counterexamples ?? []).toSorted(
    (a, b) => a.operations.length - b.operations.length,
  );
  return new Set(least?.operations.map(({ id }) => id));
}
