// A control run that crashes early leaves few calls to compare with. Further ones can add theirs. Pure.

import type { Control } from '../../../facts/recorded-facts.ts';
import { compareRise, controlSample } from '../../laps/control.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { failuresAtEnd } from '../recovery/end-failures.ts';
import { distinctChecks } from './control.ts';

/** False if the control run has a violation other than a crash, since only the last one's report is kept. */
export function needsMoreCalls(run: JudgedRun, control: Control): boolean {
  if (control.afterCrash === undefined || control.wrongResults?.some(({ check }) => check !== 'crashes'))
    return false;
  return failuresAtEnd({ ...run, control }).all.some(
    ({ rise, ...failure }) =>
      rise && compareRise(rise, controlSample(failure, control))?.answer === 'unclear',
  );
}

/** Adds the calls and the wrong results of a further control run. */
export function poolControls(first: Control, next: Control): Control {
  const callsIn = (laps: 'closing' | 'late') => [first, next].flatMap(({ calls }) => calls?.[laps] ?? []);
  const wrongResults = distinctChecks([first, next].flatMap((each) => each.wrongResults ?? []));
  return {
    ...first,
    calls: { closing: callsIn('closing'), late: callsIn('late') },
    ...(wrongResults.length > 0 && { wrongResults }),
  };
}
