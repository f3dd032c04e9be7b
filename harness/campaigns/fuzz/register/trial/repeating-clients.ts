// Clients with a session (Ongaro's dissertation, §6.3), as in client libraries. They retry a command without a reply under the
// same sequence number, at this node or another, until the outcome is known. They also drop some replies, so that executed
// commands are requested again. Each invocation is one command, and the cluster guarantees that it executes the command only
// once.

import type { Call, Outcome } from '../../../../../checkers/history/operation.ts';
import { askNode } from '../../../../../cluster/built-in/client/ask-node.ts';
import {
  failedOutcome,
  failure,
  outcomeOf,
  requestOf,
} from '../../../../../cluster/built-in/client/exchange.ts';
import type { Node } from '../../../../core/environment.ts';
import type { Stream } from '../../../../core/random.ts';
import type { System } from '../../../../core/system.ts';
import { realTime } from '../../../../core/time/run-time.ts';
import type { RetryOptions } from './trial.ts';

/** Errors of the state machine for this command: the outcome is known. */
const decided: readonly (string | undefined)[] = ['cas-mismatch', 'no-list', 'no-integer'];
/** The outcome of an earlier attempt can no longer be determined. */
const forgotten: readonly (string | undefined)[] = ['unknown-session', 'forgotten-sequence'];
/** The cluster answered a call with this error: only the client, which waited too long between its attempts, does not know the outcome. */
export const forgottenCode = 'forgotten-outcome';
const maxPauseMs = 400;
/** Share of retries that go to a random node. */
const elsewhereShare = 0.3;

export function withRepeatingClients(system: System, options: RetryOptions, stream: Stream): System {
  const { idleMs, patienceMs: timeoutMs, lostPercent } = options;
  let nodes: readonly Node[] = [];
  let clients = 0;
  return {
    ...system,
    description: { ...system.description, repeating: { ...options } },
    async setUp(node, all) {
      nodes = all;
      await system.setUp(node, all);
    },
    async openClient(node, signal) {
      const reader = await system.openClient(node, signal);
      const random = stream.fork(clients++).source();
      const { time = realTime } = node;
      let session: number | undefined;
      let sequence = 0;
      const openSession = async (abort: AbortSignal): Promise<void> => {
        const request = { method: 'POST', path: '/sessions', body: JSON.stringify({ idleMs }) } as const;
        const answer = await askNode(node, request, timeoutMs, abort);
        if (answer?.status === 200) session = (answer.body as { readonly session: number }).session;
      };
      const command = async (call: Call, abort: AbortSignal): Promise<Outcome> => {
        if (session === undefined) await openSession(abort);
        if (session === undefined) return failure(call, 'not-forwarded', 'no session could be opened');
        sequence += 1;
        const asked = requestOf(call);
        const request = { ...asked, path: `${asked.path}?session=${session}&sequence=${sequence}` };
        for (let to = node; !abort.aborted; to = random.next() < elsewhereShare ? random.pick(nodes) : node) {
          const answer = await askNode(to, request, timeoutMs, abort);
          const outcome = answer && outcomeOf(call, answer.status, JSON.stringify(answer.body));
          const code = outcome?.type === 'ok' ? undefined : outcome?.error?.code;
          if (forgotten.includes(code)) {
            session = undefined;
            return failedOutcome(call, forgottenCode, `the client retried too late: ${code}`, false);
          }
          const isDecided = outcome?.type === 'ok' || decided.includes(code);
          if (outcome !== undefined && isDecided && random.integer(100) >= lostPercent) return outcome;
          await time.sleep(1 + random.integer(maxPauseMs), abort);
        }
        return failure(call, 'gave-up');
      };
      return {
        invoke: (call, abort) => (call.f === 'read' ? reader.invoke(call, abort) : command(call, abort)),
        close: () => reader.close(),
      };
    },
  };
}
