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

const withoutFaults = {
  id: 'without-faults',
  level: 'warning',
  text: {
    what: 'More refusals than in the warm-up, if the adapter declares them, and calls that stay slow',
    nodes: 'Every node',
    howLong: 'If the run had no fault and no exit, or is not clearly worse than its control run',
    why: 'Stock runs out, and a system throttles or slows down as its data grows.',
  },
  endFailure: ifControlIs('same'),
} as const satisfies Excuse;

const unclearControl = {
  id: 'unclear-control',
  level: 'detail',
  effect: 'stall',
  text: {
    what: 'What `without-faults` would excuse, refusing every write, and a missed deadline',
    nodes: 'Every node',
    howLong: 'If the control run has a violation of its own, refuses every write too, or is even later',
    why: 'A crash, a quota or a slow timer would have the same effect.',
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
