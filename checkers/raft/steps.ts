// An event as the rules see it: numbered, in the paper's terms, and with the requests that a reply may answer.

import type { Position, RaftMessage, Start, Transfer } from './events.ts';

export interface MessageStep<Message extends RaftMessage = RaftMessage>
  extends Omit<Transfer<Message>, 'message' | 'channel' | 'sentAs'> {
  message: Message;
  /** Its index among the events of the recording. */
  readonly number: number;
  readonly channel: number | undefined;
  readonly sentAs: number | undefined;
  answer: Answer;
}

/** What a reply answers. It need not name its request, and requests may be pipelined, duplicated or left unanswered. */
export interface Answer {
  /** It answers one of these, which may be unread. Empty if that is not known. */
  readonly requests: readonly MessageStep[];
  /** The step after which the node must have made the reply. Another thread may send it much later. */
  readonly madeAfter: number;
  /** That holds only if the node has not held the reply back while many later ones left. */
  readonly mayBeHeldBack?: boolean;
  /** The last entry that the follower has certainly acknowledged by now. Its term is 0 if the reply gives only the index. */
  readonly acknowledged?: Position | undefined;
}

export const unknownAnswer: Answer = { requests: [], madeAfter: -1 };

export type Step = MessageStep | (Start & { readonly number: number });

/** How many of a node's later messages may overtake one of its own. Doubt about a message ends after these. */
export const maxOvertaking = 16;

/** Narrows a step to one direction and some types of message. */
export function is<Type extends RaftMessage['type']>(
  step: Step,
  kind: Transfer['kind'],
  ...types: readonly Type[]
): step is MessageStep<Extract<RaftMessage, { type: Type }>> {
  return step.kind === kind && types.includes(step.message.type as Type);
}
