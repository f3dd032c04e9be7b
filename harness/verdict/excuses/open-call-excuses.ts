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
      howLong: 'The whole run. It is listed if the node had served since the last fault.',
      why: 'A service may shed load. The closing lap catches errors that stay.',
    },
    openCall: ({ ending }) => ending === 'outage' && 'a system may fail some calls',
  },
  {
    id: 'unrecognized-error',
    level: 'warning',
    text: {
      what: 'An unrecognized error of an action or a property',
      nodes: 'Every node',
      howLong:
        `From the start, a fault, an exit or the quiet time until ${minHealthyActions} actions in a row ` +
        'have then succeeded on the node. For an `eventually` property, also until it holds. For an ' +
        'action, at any time, unless a schema threw it.',
      why: 'Clients report outages and refusals in words of their own.',
    },
    openCall({ step, ending, disturbance, passedLater }) {
      if (ending !== 'error' && ending !== 'invalid-reply') return false;
      if (disturbance !== undefined) return `it may be an outage that followed from ${disturbance}`;
      if (step.kind === 'eventually') return passedLater === true && 'the property held later';
      return step.kind === 'action' && ending === 'error' && 'the system may refuse an action';
    },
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
