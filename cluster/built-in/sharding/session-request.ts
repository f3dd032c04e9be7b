// Client sessions in a cluster with several groups. A session's state for a shard is itself a register in that shard, so it
// changes in the same transaction and moves with the shard. A retried command is therefore not executed again in another
// group.

import type { Json } from '../../../checkers/json.ts';
import { errorReply, type Reply, type Request, resultReply } from '../server/request.ts';
import {
  type Condition,
  maxListSize,
  maxResultSize,
  type Operation,
  type RegisterCommand,
  type Transaction,
  withLimit,
} from '../state-machine/command.ts';
import { type Content, execute } from '../state-machine/operation.ts';
import type { RegisterMap, RegisterResult } from '../state-machine/register.ts';
import { type SessionRecord, Sessions } from '../state-machine/sessions.ts';
import { endedKey, sessionKey, sessionOf } from './shards.ts';

/** A command for one key, which its session repeats with the same sequence number. */
export interface SessionRequest {
  readonly session: number;
  readonly sequence: number;
  readonly command: Exclude<RegisterCommand, Transaction>;
}

/** The number of sessions that a shard remembers. One more evicts the oldest. */
export const sessionsPerShard = 256;

export function isSessionRequest(request: Request): request is SessionRequest & { readonly op: 'once' } {
  return request.op === 'once' && 'key' in request.command;
}

/** The contents on which the command depends. */
export function keysOf(
  shard: number,
  { session, command }: SessionRequest,
): readonly [key: string, session: string, ended: string] {
  return [command.key, sessionKey(shard, session), endedKey(shard)];
}

export interface SessionCall {
  readonly reply: Reply;
  /**
   * Absent if nothing has to be executed. Otherwise `reply` is correct only if the conditions hold.
   */
  readonly change?: { readonly if: readonly Condition[]; readonly then: readonly Operation[] };
}

/** `seen`: contents of {@link keysOf}. `register`: the group's state as this node has it. */
export function attempt(
  shard: number,
  request: SessionRequest,
  seen: readonly Content[],
  register: Pick<RegisterMap, 'entries'>,
): SessionCall {
  const { session, sequence } = request;
  const [content = {}, done = {}, ended = {}] = seen;
  const command = withLimit(request.command, maxListSize) as SessionRequest['command'];
  if (done.value === undefined && session <= Number(ended.value ?? 0))
    return { reply: errorReply('unknown-session', `session ${session}`) };
  const record = (done.value as SessionRecord | undefined) ?? [session, 0, 0, 0, []];
  const sessions = new Sessions(undefined, [record]);
  let changes: boolean | undefined;
  const once = { op: 'once', atMs: 0, session, sequence, command, keep: maxResultSize } as const;
  const reply = resultReply(
    sessions.apply(once, () => {
      const [result, changed] = execute(command, content, 0);
      changes = changed !== undefined;
      return result as RegisterResult;
    }),
  );
  if (changes === undefined) return { reply };
  const [key, mark, end] = keysOf(shard, request);
  const isFirst = done.value === undefined;
  const operation = command.op === 'cas' ? ({ op: 'write', key, value: command.to } as const) : command;
  return {
    reply,
    change: {
      if: [
        // The result of a write does not depend on what it replaces.
        ...(command.op === 'write' ? [] : [unchanged(key, content)]),
        unchanged(mark, done),
        ...(isFirst ? [unchanged(end, ended)] : []),
      ],
      then: [
        ...(changes ? [operation] : []),
        { op: 'write', key: mark, value: sessions.records()[0] as unknown as Json },
        ...(isFirst ? evictOldest(shard, register) : []),
      ],
    },
  };
}

function unchanged(key: string, { value, version = 0 }: Content): Condition {
  return value === undefined ? { key, absent: true } : { key, version };
}

/**
 * Makes room for one more session. Records the highest evicted session number, since such sessions
 * may have run commands here.
 */
function evictOldest(shard: number, register: Pick<RegisterMap, 'entries'>): readonly Operation[] {
  const known = register.entries().flatMap(([key]) => sessionOf(shard, key) ?? []);
  const oldest = known.toSorted((a, b) => a - b).slice(0, Math.max(0, known.length + 1 - sessionsPerShard));
  const last = oldest.at(-1);
  if (last === undefined) return [];
  return [
    ...oldest.map((session) => ({ op: 'delete', key: sessionKey(shard, session) }) as const),
    { op: 'write', key: endedKey(shard), value: last },
  ];
}
