// The rows of the table of excuses for a call of an action or a property that ended without a result.

import type { Excuse } from './excuse.ts';

/** A node is healthy again once this many actions in a row have succeeded on it. */
export const minHealthyActions = 5;

export const openCallExcuses = [
  {
    id: 'outage-error',
    level: 'detail',
    text: {
      what: 'An outage error or a timeout of an action or a property',
      nodes: 'Every node',
      howLong:
        'The whole run, or from the first fault on if it fails an assertion. It is listed if the node had served since the last fault.',
      why: 'A service may shed load. The closing lap catches errors that stay.',
    },
    openCall: ({ ending }) => ending === 'outage' && 'a system may fail some calls',
  },
  {
    id: 'failed-program',
    level: 'detail',
    text: {
      what: 'A failure of a test program that does not match its `violation`',
      nodes: 'Every node',
      howLong: `From the start, a fault, an exit or the quiet time until ${minHealthyActions} actions in a row have then succeeded on the node`,
      why: 'You have said which failures are violations, and most programs fail when their server is down.',
    },
    openCall: ({ step, ending, disturbance }) =>
      step.isCommand && ending === 'error' && disturbance && `it followed from ${disturbance}`,
  },
  {
    id: 'held-later',
    level: 'detail',
    text: {
      what: 'An unrecognized error of an `eventually` property',
      nodes: 'Every node',
      howLong: 'Until the property holds on that node',
      why: 'Such a property may fail in any way before it holds.',
    },
    openCall: ({ step, passedLater }) =>
      step.kind === 'eventually' && passedLater && 'the property held later',
  },
  {
    id: 'hanging-call',
    level: 'warning',
    text: {
      what: 'A function that never ends after its call has timed out',
      nodes: 'Every node',
      howLong: 'If it does nothing in the second half of the wait for it',
      why: 'It may be waiting for a reply on a connection that is gone.',
    },
    openCall: ({ ending }) =>
      ending === 'hanging' && 'it no longer did anything; make it stop when its signal aborts',
  },
] as const satisfies readonly Excuse[];
