// The rows of the table of excuses for a failure that only the end of a run shows. There is one for each answer of the control run.

import { askControl, type ControlAnswer } from '../laps/control.ts';
import type { EndFailure } from '../laps/end-failure.ts';
import type { Excuse, Rule } from './excuse.ts';

function ifControlIs(answer: ControlAnswer['answer']): Rule<EndFailure> {
  return (failure, run) => {
    const shown = askControl(failure, run);
    return shown?.answer === answer && shown.reason;
  };
}

export const withoutFaults = {
  id: 'without-faults',
  level: 'warning',
  text: {
    what:
      'Errors after the quiet time, a call that keeps failing in part or stays slow, an action that is always ' +
      'refused, a property that one node never answers, and a node that lacks writes',
    nodes: 'Every node',
    howLong:
      'If the run had no fault and no exit, or is not clearly worse than its control run, also before any exit there',
    why: 'Sessions expire, caches are stale, and a system slows down as its data grows.',
  },
  endFailure: ifControlIs('same'),
} as const satisfies Excuse;

const unclearControl = {
  id: 'unclear-control',
  level: 'detail',
  effect: 'stall',
  text: {
    what: 'What `without-faults` would excuse, answering every call with an error, and a missed deadline',
    nodes: 'Every node',
    howLong:
      'If the control run has too few calls, or fails after an exit. Also if it refuses every call too, ' +
      'is even later, or if no node ever returned a write to another',
    why: 'A restart, a quota or a slow timer would have the same effect.',
  },
  endFailure: ifControlIs('unclear'),
} as const satisfies Excuse;

export const withoutControl = {
  id: 'no-control',
  level: 'detail',
  effect: 'stall',
  text: {
    what: 'What `without-faults` would excuse',
    nodes: 'Every node',
    howLong: 'If the control run did not reach its end, and on a running cluster, which gets none',
    why: 'Nothing shows that a fault caused it.',
  },
  endFailure: ifControlIs('missing'),
} as const satisfies Excuse;

export const endExcuses = [
  withoutFaults,
  unclearControl,
  withoutControl,
] as const satisfies readonly Excuse[];
