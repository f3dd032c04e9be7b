import type { Node } from '../../core/environment.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Details } from '../outcomes.ts';
import { killIfAlive } from './start-process.ts';

/**
 * Stops a process as service managers do. A paused one could not handle SIGTERM, so it is resumed first. One that does not exit in
 * time, for example because it waits for its peers, gets SIGKILL.
 */
export async function terminateNode(node: Node, { nodeStates, system }: FaultContext): Promise<Details> {
  const paused = nodeStates.pausedProcesses(node.name);
  for (const program of paused) await system.programs?.act(node, program, 'resume');
  paused.clear();
  try {
    await node.signal('SIGTERM');
    return {};
  } catch (error) {
    if ((await node.state()) === 'dead') throw error;
    await killIfAlive(node);
    return { neededSigkill: true };
  }
}
