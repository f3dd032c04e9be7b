// A client that sends its calls as messages, and turns replies and errors into outcomes.

import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import type { Client } from '../../../harness/core/system.ts';
import type { MessageBody, MessageNetwork } from '../../../harness/environments/messages/message-network.ts';
import { failedOutcome, failure } from '../../built-in/client/exchange.ts';
import { errorCode, keyDoesNotExist, preconditionFailed } from './maelstrom-errors.ts';
import type { MessageCall, MessageCalls } from './message-calls.ts';

/** Sends requests to one node. */
export class MessageConnection {
  readonly #network: MessageNetwork;
  readonly #node: string;
  readonly #waiting = new Map<number, (reply: MessageBody) => void>();
  readonly #client: ReturnType<MessageNetwork['attachClient']>;
  #lastId = 0;

  constructor(network: MessageNetwork, node: string) {
    this.#network = network;
    this.#node = node;
    this.#client = network.attachClient(({ body }) => {
      const id = body['in_reply_to'];
      if (typeof id !== 'number') return;
      const resolve = this.#waiting.get(id);
      this.#waiting.delete(id);
      resolve?.(body);
    });
  }

  /** Rejects when the signal aborts. */
  ask(request: MessageBody, signal: AbortSignal): Promise<MessageBody> {
    const id = ++this.#lastId;
    return new Promise((resolve, reject) => {
      const giveUp = (): void => {
        this.#waiting.delete(id);
        reject(new Error('no answer'));
      };
      if (signal.aborted) return giveUp();
      signal.addEventListener('abort', giveUp, { once: true });
      this.#waiting.set(id, (reply) => {
        signal.removeEventListener('abort', giveUp);
        resolve(reply);
      });
      this.#network.send({ src: this.#client.name, dest: this.#node, body: { ...request, msg_id: id } });
    });
  }

  /** For a reply that the protocol does not have. */
  refuse(request: string, reply: MessageBody, expected: string): void {
    const text = JSON.stringify(reply).slice(0, 200);
    this.#network.onMisuse?.(this.#node, `replied to ${request} with ${text}; expected ${expected}`);
  }

  close(): void {
    this.#client.detach();
  }
}

/** These change nothing, so that one without a result has certainly not happened. */
const reads = new Set(['read', 'poll', 'committed', 'echo', 'generate']);

export function messageClient(
  connection: MessageConnection,
  calls: MessageCalls,
  numberOf: (key: string) => number,
): Client {
  return {
    async invoke(call, signal) {
      const made = Object.hasOwn(calls, call.f) ? calls[call.f] : undefined;
      if (made === undefined) return failure(call, 'bad-request', `Maelstrom nodes do not support ${call.f}`);
      const key = numberOf(call.key ?? '');
      const { type } = made;
      const reply = await connection.ask({ type, ...made.members?.(call, key) }, signal);
      const outcome = outcomeOf(call, made, key, reply);
      if (outcome === undefined) {
        const member =
          made.result === undefined ? '' : ` with ${made.isList ? 'a list' : 'a value'} "${made.result}"`;
        connection.refuse(type, reply, `${type}_ok${member}, or an error`);
        return failure(call, 'unintelligible');
      }
      return outcome;
    },
    async close() {
      connection.close();
    },
  };
}

/** Undefined for a reply that the protocol does not have. */
function outcomeOf(call: Call, made: MessageCall, key: number, reply: MessageBody): Outcome | undefined {
  if (reply['type'] === 'error') return errorOutcome(call, reply);
  if (reply['type'] !== `${made.type}_ok`) return undefined;
  if (made.result === undefined) return { type: 'ok' };
  // Go encodes an empty slice as null.
  const member: Json | undefined = made.isList && reply[made.result] === null ? [] : reply[made.result];
  if (member === undefined || (made.isList && !Array.isArray(member))) return undefined;
  const value = made.valueIn?.(member, key) ?? member;
  // Some programs return null for a key that does not exist.
  const isAbsent = value === null && (call.f === 'read' || call.f === 'committed');
  return isAbsent ? { type: 'ok' } : { type: 'ok', value };
}

function errorOutcome(call: Call, { code, text }: MessageBody): Outcome {
  if (call.f === 'read' && code === keyDoesNotExist) return { type: 'ok' };
  if (call.f === 'cas' && (code === preconditionFailed || code === keyDoesNotExist))
    return failure(call, 'cas-mismatch');
  const { name, definite } = errorCode(code);
  const message = `${JSON.stringify(code)} ${name}${typeof text === 'string' ? `: ${text}` : ''}`;
  return failedOutcome(call, name, message, definite || reads.has(call.f));
}
