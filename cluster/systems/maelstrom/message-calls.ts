// Turns calls of workloads into requests of Maelstrom's protocol, and the replies into results. Pure.

import type { Call } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import type { MessageBody } from '../../../harness/environments/messages/message-network.ts';

export interface MessageCall {
  /** The request type; the reply type ends in `_ok`. */
  readonly type: string;
  /** The members of the request. `key`: a number for the key of the call. */
  readonly members?: (call: Call, key: number) => MessageBody;
  /** The member of the reply that has the result; absent: the reply has none. */
  readonly result?: string;
  readonly isList?: true;
  /** The result from this member. */
  readonly valueIn?: (member: Json, key: number) => Json;
}

/** By call. */
export type MessageCalls = Readonly<Record<string, MessageCall>>;

const txn: MessageCall = {
  type: 'txn',
  members: ({ value = [] }) => ({ txn: value }),
  result: 'txn',
  isList: true,
};

/** A program whose language has no absent numbers reads 0 from a key without a value, and 0 is never written. */
const withoutZeros = (operations: Json): Json =>
  (operations as readonly (readonly Json[])[]).map((operation) => {
    const [f, key, value] = Array.isArray(operation) ? operation : [];
    return f === 'r' && key !== undefined && value === 0 ? [f, key, null] : (operation as Json);
  });

/** A set whose programs also get a topology. */
export const broadcastCalls: MessageCalls = {
  add: { type: 'broadcast', members: ({ value = null }) => ({ message: value }) },
  read: { type: 'read', result: 'messages', isList: true },
};

/** By object. */
export const messageCalls: Readonly<Record<string, MessageCalls>> = {
  register: {
    read: { type: 'read', members: (_, key) => ({ key }), result: 'value' },
    write: { type: 'write', members: ({ value = null }, key) => ({ key, value }) },
    cas: {
      type: 'cas',
      members({ value }, key) {
        const [from = null, to = null] = value as readonly Json[];
        return { key, from, to };
      },
    },
  },
  set: {
    add: { type: 'add', members: ({ value = null }) => ({ element: value }) },
    read: { type: 'read', result: 'value', isList: true },
  },
  counter: {
    add: { type: 'add', members: ({ value = null }) => ({ delta: value }) },
    read: { type: 'read', result: 'value' },
  },
  ids: { generate: { type: 'generate', result: 'id' } },
  echo: { echo: { type: 'echo', members: ({ value = null }) => ({ echo: value }), result: 'echo' } },
  append: { txn },
  wr: { txn: { ...txn, valueIn: withoutZeros } },
  log: {
    send: {
      type: 'send',
      members: ({ value = null }, key) => ({ key: `${key}`, msg: value }),
      result: 'offset',
    },
    poll: {
      type: 'poll',
      members: ({ value }, key) => ({ offsets: { [key]: value ?? 0 } }),
      result: 'msgs',
      valueIn: (records, key) => (records as MessageBody | null)?.[key] ?? [],
    },
    commit: { type: 'commit_offsets', members: ({ value = null }, key) => ({ offsets: { [key]: value } }) },
    committed: {
      type: 'list_committed_offsets',
      members: (_, key) => ({ keys: [`${key}`] }),
      result: 'offsets',
      valueIn: (offsets, key) => (offsets as MessageBody | null)?.[key] ?? null,
    },
  },
};
