import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Refusal, UnknownOutcome } from './leader.mjs';
import { heartbeatMs, now, retryTimeoutMs } from './timing.mjs';

/** Runs an action on this node's leader. Resolves to `{ result }`, `{ refused }` or `{ unknown }`. */
export async function asLeader(node, action) {
  if (!node.leader) return { refused: 'not the leader' };
  try {
    return { result: await action(node.leader) };
  } catch (error) {
    if (error instanceof Refusal) return { refused: error.message };
    if (error instanceof UnknownOutcome) return { unknown: error.message };
    throw error;
  }
}

/** Takes the calls of this node's clients to the leader, and retries them within a session. */
export class Gateway {
  #node;
  #idleSessions = [];

  constructor(node) {
    this.#node = node;
  }

  async submit(operation) {
    if (operation.f === 'read') return this.#attempt(operation);
    const session = this.#idleSessions.pop() ?? { id: randomUUID().slice(-12), sequence: 0 };
    try {
      return await this.#retry({ ...operation, session: session.id, sequence: ++session.sequence });
    } finally {
      this.#idleSessions.push(session);
    }
  }

  onForward({ command }) {
    return asLeader(this.#node, (leader) =>
      command.f === 'read' ? leader.read(command.key) : leader.write(command),
    );
  }

  async #retry(command) {
    const deadline = now() + retryTimeoutMs;
    const first = await this.#attempt(command);
    if (!first.unknown) return first;
    while (now() < deadline) {
      await sleep(heartbeatMs);
      const outcome = await this.#attempt(command);
      if ('result' in outcome) return outcome;
    }
    return first;
  }

  async #attempt(command) {
    const node = this.#node;
    if (node.leader) return this.onForward({ command });
    if (!node.leaderId) return { refused: 'no leader' };
    const reply = await node.call(node.leaderId, { type: 'forward', command });
    return reply?.outcome ?? { unknown: 'the leader did not reply' };
  }
}
