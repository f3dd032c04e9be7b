// Requests and replies as plain data, for the HTTP API and for forwarding between nodes.

import type { Membership, NodeId } from '../raft/messages.ts';
import {
  type Command,
  maxListSize,
  maxResultSize,
  type Transaction,
  withLimit,
} from '../state-machine/command.ts';
import type { Found } from '../state-machine/register.ts';
import type { SessionRefusal } from '../state-machine/sessions.ts';
import type { CommandResult } from '../state-machine/state-machine.ts';
import { errorKinds, type ServerErrorCode } from './client-errors.ts';

/** Absent: linearizable. `stale`: the applied state of the node that is asked, without any guarantee. */
export type Consistency = 'lease' | 'stale';

/** A read of one key, or a read-only transaction. */
export type ReadRequest = {
  readonly op: 'read';
  readonly consistency?: Consistency;
} & ({ readonly key: string } | { readonly txn: Transaction });

/** The leader sets log time and limits. */
type Unstamped<C> = C extends { readonly atMs: number } ? Omit<C, 'atMs' | 'keep'> : C;

/** Requests that become log entries. */
type CommandRequest = Unstamped<Command>;

/** Thesis §4: one step each. New voters are added as learners first and promoted when they have caught up. */
export type MembershipChange =
  | { readonly op: 'add-node'; readonly node: NodeId; readonly address: string }
  | { readonly op: 'promote-node'; readonly node: NodeId }
  /** `joined`: only the node with this join number, see `Membership.joins`; 0 for an initial member. */
  | { readonly op: 'remove-node'; readonly node: NodeId; readonly joined?: number }
  /** Sets all voters by joint consensus (§6). New ones must be learners that have caught up. */
  | { readonly op: 'set-voters'; readonly voters: readonly NodeId[] };

export type AdminRequest = MembershipChange | { readonly op: 'transfer'; readonly to?: NodeId };

export type Request = ReadRequest | CommandRequest | AdminRequest;

export type Reply =
  | { readonly kind: 'found'; readonly found: Found }
  | Exclude<CommandResult, SessionRefusal | { readonly kind: 'list-full' | 'impossible' }>
  | { readonly kind: 'membership'; readonly membership: Membership }
  | { readonly kind: 'transferred' }
  | { readonly kind: 'error'; readonly code: ServerErrorCode; readonly message: string };

export function isAdmin(request: Request): request is AdminRequest {
  return (
    request.op === 'transfer' || request.op === 'set-voters' || /^(add|promote|remove)-node$/.test(request.op)
  );
}

/** The command for the log, with the leader's log time and limits. */
export function stamped(request: CommandRequest, atMs: number): Command {
  if (request.op === 'open-session' || request.op === 'close-session') return { ...request, atMs };
  if (request.op !== 'once') return withLimit(request, maxListSize);
  return { ...request, command: withLimit(request.command, maxListSize), atMs, keep: maxResultSize };
}

/** The message of the table, with details. */
export function errorReply(code: ServerErrorCode, detail?: string): Reply {
  const { sentence } = errorKinds[code];
  return { kind: 'error', code, message: detail === undefined ? sentence : `${sentence}: ${detail}` };
}

/** The client's reply for a result of the state machine. */
export function resultReply(result: CommandResult): Reply {
  switch (result.kind) {
    case 'unknown-session':
      return errorReply(result.kind, `session ${result.session}`);
    case 'reused-sequence':
    case 'result-not-kept':
      return errorReply(result.kind, `sequence ${result.sequence}`);
    case 'forgotten-sequence':
      return errorReply(result.kind, `sequence ${result.sequence}, known are ${result.least} and later`);
    case 'list-full':
      return errorReply(
        result.kind,
        `it has ${result.length} values, the limit is ${result.limit} characters`,
      );
    case 'impossible': {
      const { branch, operation, reason } = result;
      return errorReply(result.kind, `${branch}[${operation}]: ${errorKinds[reason].sentence}`);
    }
    case 'added':
    case 'appended':
    case 'mismatch':
    case 'no-integer':
    case 'no-list':
    case 'session-closed':
    case 'session-opened':
    case 'swapped':
    case 'transacted':
    case 'written':
      return result;
  }
}
