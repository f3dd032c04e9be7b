// Stops the nodes gracefully at the end of a run, so that their logs are complete. The environment kills any that remain.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Node } from '../../core/environment.ts';
import { systemOfNode } from '../../core/system-roles.ts';
import { shutdownCheck } from '../../verdict/names.ts';
import type { RunningTest } from '../state/running-test.ts';

/** In addition to the environment's own timeout, so that a busy machine does not look like a hang. */
const hangTimeoutMs = 30_000;
const pollMs = 100;

/** With --keep, it leaves them running instead. */
export async function stopCluster(running: RunningTest): Promise<void> {
  const { plan, environment, state } = running;
  // A server that shuts down may wait for its clients.
  plan.system.closeConnections?.();
  const isKept = plan.keep && !state.end.isCutOff;
  if (isKept) for (const line of (await environment.keep?.()) ?? []) state.observer.note?.(line);
  else if (!plan.killAtEnd) await state.stage('system down', () => stopNodes(running));
}

async function stopNodes(running: RunningTest): Promise<void> {
  const { plan, environment, state } = running;
  const late: Node[] = [];
  await Promise.all(
    environment.nodes.map(async (node) => {
      try {
        if ((await node.state()) === 'running') await plan.system.stop(node);
      } catch (error) {
        if (await isRunning(node)) late.push(node);
        state.observer.note?.(`${node.name} did not stop gracefully: ${errorMessage(error)}`);
      }
    }),
  );
  if (late.length === 0) return;
  if (late.every(({ name }) => systemOfNode(plan.system, name).stopsUnaided))
    await requireExits(late, running);
  else state.seen.hungAtEnd = late.map(({ name }) => name);
}

async function requireExits(nodes: readonly Node[], { time, state }: RunningTest): Promise<void> {
  const deadline = time.timeout(hangTimeoutMs);
  for (const node of nodes) {
    while (!state.end.isCutOff && (await isRunning(node))) {
      if (deadline.aborted) {
        const sentence = `the shutdown of ${node.name} hung: it was still running ${hangTimeoutMs / 1_000} s after SIGTERM`;
        return state.addBrokenCheck({ check: shutdownCheck, sentence });
      }
      await time.sleep(pollMs);
    }
  }
}

async function isRunning(node: Node): Promise<boolean> {
  return (await node.state().catch(() => 'dead')) === 'running';
}
