// Describes the errors that come from a simulated node.

import { registerNodePlace } from '../../../harness/core/crash-logs/register-node-place.ts';

/** The first line of a stack, and its place in the node's sources if it has one. */
export function summarizeStack(stack: string): string {
  const [message = ''] = stack.split('\n', 1);
  const place = registerNodePlace(stack);
  return place === undefined ? message : `${message} (${place})`;
}

/** For an error that nothing caught, which ends a real node. Undefined if the error is the harness's. */
export function describeUncaught(error: unknown): string | undefined {
  const stack = (error instanceof Error && error.stack) || '';
  // Only nodes use the virtual disks, whose errors have no frame of their caller.
  const isOfNode = registerNodePlace(stack) !== undefined || /^ +at diskError\b/m.test(stack);
  return isOfNode ? `a node left an error unhandled: ${summarizeStack(stack)}` : undefined;
}
