// What a message's label says about it. A label is all text that may name its type, in lower case and without separators.

import { RecentMap } from '../collections.ts';

export type Kind = 'vote' | 'append' | 'snapshot';

export interface Label {
  readonly kind: Kind | undefined;
  /** It has only words that fit any message, such as those with which a logger names a line. */
  readonly isNeutral: boolean;
  readonly isReply: boolean;
  /** Nothing follows the name of the call. Any unknown word after it may mark a reply. */
  readonly endsWithCall: boolean;
  /** It names Raft's own call, and not, say, entries that a follower forwards. */
  readonly isAppendEntries: boolean;
  readonly asksForVote: boolean;
  readonly isPreVote: boolean;
  readonly isHeartbeat: boolean;
}

const neutralWord =
  'sending|send|sent|received|receive|recv|inbound|outbound|incoming|outgoing|in|out|tx|rx|' +
  'raft|rpc|peer|message|msg|request|req|args|call';
const neutral = new RegExp(`^(?:${neutralWord}|reply|response|resp|result)*$`);
const reply = new RegExp(`reply|resp|result|answer|(?:ack|ok|res|rsp|ret)(?:${neutralWord})*$`);
const call = new RegExp(`(?:append|entries|entry|logs?|replicate|heartbeat)(?:${neutralWord})*$`);

const known = new RecentMap<string, Label>(500);

export function readLabel(text: string): Label {
  let label = known.get(text);
  if (label === undefined) {
    label = {
      kind: kindIn(text),
      isNeutral: neutral.test(text),
      isReply: reply.test(text),
      endsWithCall: call.test(text),
      isAppendEntries: call.test(text) && text.includes('append') && !/forward|propos|client/.test(text),
      asksForVote: /req(?:uest)?(?:pre)?vote|votereq/.test(text),
      isPreVote: text.includes('prevote'),
      isHeartbeat: text.includes('heartbeat'),
    };
    known.set(text, label);
  }
  return label;
}

function kindIn(text: string): Kind | undefined {
  if (/snapshot|install/.test(text)) return 'snapshot';
  if (/vote|elect/.test(text)) return 'vote';
  return /append|heartbeat|entries|replicat/.test(text) ? 'append' : undefined;
}
