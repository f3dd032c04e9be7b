import type { Node } from '../../../core/environment.ts';
import type { FaultContext } from '../fault-context.ts';

/** Sends SIGTERM. A paused process could not handle it, so it is resumed first, as service managers do. */
export async function terminateNode(node: Node, { nodeStates, system }: FaultContext): Promise<void> {
  const paused = nodeStates.pausedProcesses(node.name);
  for (const program of paused) await system.programs?.act(node, program, 'resume');
  paused.clear();
  await node.signal('SIGTERM');
}
