// Reads the reply to a vote request, an append or a snapshot.

import type { AppendReply, VoteReply } from '../events.ts';
import type { Label } from './labels.ts';
import type { Members } from './members.ts';
import type { Wrapping } from './recognize.ts';
import { isPreVote } from './requests.ts';

export const progressNames = ['matchindex', 'conflictindex'];

export function replyOf(
  members: Members,
  term: number | undefined,
  label: Label,
  { request, original }: Wrapping,
): VoteReply | AppendReply | undefined {
  const kind = request?.type ?? label.kind;
  const voteGranted = members.boolean('votegranted');
  // An envelope's `success` only means that the call returned.
  const success = members.hasOwn('success')
    ? members.boolean('success')
    : request && soleOutcome(members, term);
  if (kind === 'vote' || (kind === undefined && voteGranted !== undefined && success === undefined)) {
    // Without a term, `success` may only say that the request has arrived.
    const granted = voteGranted ?? members.boolean('granted') ?? (term === undefined ? undefined : success);
    if (granted === undefined && (term === undefined || members.hasUnknownFlag())) return undefined;
    return {
      type: 'vote-reply',
      ...(term !== undefined && { term }),
      ...(granted !== undefined && { granted }),
      ...(isPreVote(members, label) && { isPreVote: true }),
    };
  }
  // Another label may belong to a forwarded call or to a read.
  const showsOutcome =
    label.isNeutral && voteGranted === undefined && (success !== undefined || members.hasAny(progressNames));
  if (kind === undefined && !showsOutcome) return undefined;
  // A bare `success` may only say that the request has arrived.
  const isExplicit =
    original !== undefined || (label.kind === 'append' && label.isReply) || members.hasAny(progressNames);
  if (term === undefined && (success === undefined || !isExplicit)) return undefined;
  return success === undefined && members.hasUnknownFlag()
    ? undefined
    : appendReplyOf(members, term ?? 0, success);
}

const outcomeNames = ['result', 'accepted', 'vote', 'voted', 'issuccess', 'succeeded', 'successful'];

/** The response to a known request may have another name for its outcome, if no other member can hold that. */
function soleOutcome(members: Members, term: number | undefined): boolean | undefined {
  const name = outcomeNames.find((each) => members.hasOwn(each));
  if (name === undefined || term === undefined) return undefined;
  return members.hasOnly([name, 'term', ...progressNames]) ? members.boolean(name) : undefined;
}

function appendReplyOf(members: Members, term: number, success: boolean | undefined): AppendReply {
  const matchIndex = members.number('matchindex');
  const prevIndex = members.number('prevlogindex') ?? 0;
  const lastIndex = members.number('lastlogindex');
  const commit = members.number('commitindex');
  const missingIndex = members.number('conflictindex') ?? -1;
  const conflictTerm = members.number('conflictterm') ?? 0;
  // Two zeros are fields that were left unset.
  const isMissing = success !== true && conflictTerm <= 0 && missingIndex >= (conflictTerm < 0 ? 0 : 1);
  return {
    type: 'append-reply',
    term,
    ...(success !== undefined && { success }),
    ...(matchIndex !== undefined && { matchIndex }),
    ...(prevIndex > 0 && { prevIndex }),
    ...(isMissing && { missingIndex }),
    ...(lastIndex !== undefined && { lastIndex }),
    ...(commit !== undefined && { commit }),
  };
}
