// Which form of a finding to run next, and which to keep. Pure. Forms come in order of preference, which breaks ties.

import type { Reproduction } from '../gate/findings/tries.ts';

export interface Tally extends Reproduction {
  /** Runs that could not have been valid, even without a violation. */
  readonly undecided: number;
  /** How many more runs can start. */
  readonly runsLeft: number;
  readonly hasStarted: boolean;
  readonly isDerived: boolean;
}

/** A rate is clear once it rests on this many runs and failures. */
const enough = { runs: 10, failures: 5 };
/** So that one early miss does not rule out a form, the choice of the next run credits each with this many failures. */
const creditedFailures = 2;

/** The form whose rate may be the highest. Undefined once its rate is clear, or no form can run. */
export function nextForm<Form extends Tally>(forms: readonly Form[]): Form | undefined {
  const hopeOf = ({ failures, runs }: Tally): number =>
    (failures + creditedFailures) / (runs + creditedFailures);
  const open = forms.filter((form) => mayPassOnceFixed(form) && (form.runsLeft > 0 || form.failures > 0));
  // A scenario that waits in vain may use up the budget, so the recorded form has the first run, and wins ties after such a wait.
  const recorded = open.filter(({ isDerived }) => !isDerived);
  const goesFirst = recorded.some(({ hasStarted }) => !hasStarted) || !forms.every(mayPassOnceFixed);
  const [next] = (goesFirst ? [...recorded, ...open] : open).toSorted((a, b) => hopeOf(b) - hopeOf(a));
  if (next === undefined || next.runsLeft === 0) return undefined;
  return next.runs >= enough.runs && next.failures >= enough.failures ? undefined : next;
}

/** The form that fails most often, by Laplace's estimate, so that 9 of 10 runs count for more than 1 of 1. */
export function bestForm<Form extends Tally>(forms: readonly Form[]): Form | undefined {
  const rateOf = ({ failures, runs }: Tally): number => (failures + 1) / (runs + 2);
  const failing = forms.filter((form) => form.failures > 0 && mayPassOnceFixed(form));
  return failing.toSorted((a, b) => rateOf(b) - rateOf(a))[0];
}

/** A scenario that could not finish its steps once may not finish them on the fixed store either. */
function mayPassOnceFixed({ isDerived, undecided }: Tally): boolean {
  return !isDerived || undecided === 0;
}
