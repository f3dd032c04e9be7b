// What the controller and the campaigns use of this directory.

export { isAnswer, isReply } from './call-errors.ts';
export { isSampleComplete } from './compare-laps.ts';
export { isStalled } from './is-stalled.ts';
export { awaitsCalls, hasRecovered, pendingAtEnd, stalledWrite } from './pending.ts';
export { readOnlyNodes } from './read-only-nodes.ts';
