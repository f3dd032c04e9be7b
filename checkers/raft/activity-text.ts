// Says what the nodes sent each other: "n2 asked n1 for 478 pre-votes (all granted), but no node asked for a vote".

import { groupedDigits } from '../grouped-digits.ts';
import { list } from '../linearizability/explain/describe-operation.ts';
import { plural } from '../plural.ts';
import type { Activity, RequestKind, RequestTally } from './activity.ts';

/** If there would be more, the senders of each kind are added up. */
const maxClauses = 2;
const maxNamedPeers = 2;
const kinds: readonly RequestKind[] = ['pre-vote', 'vote', 'append', 'snapshot', 'heartbeat'];

type Sender = readonly [node: string, tally: RequestTally];

/** A clause that follows the description of the period. Undefined if the recording shows nothing about it. */
export function activityText(activity: Activity): string | undefined {
  const tallyCount = [...activity.requests.values()].reduce((sum, { size }) => sum + size, 0);
  const clauses = kinds.flatMap((kind) => {
    const senders = [...(activity.requests.get(kind) ?? [])].sort(([a], [b]) => a.localeCompare(b));
    const groups =
      senders.length > 1 && tallyCount > maxClauses ? [senders] : senders.map((sender) => [sender]);
    return groups.map((group) => requestsText(kind, group, activity));
  });
  if (!activity.isComplete)
    return clauses.length === 0 ? undefined : `in the messages that could be read, ${list(clauses)}`;
  if (clauses.length === 0) return 'meanwhile, the nodes sent each other no vote request or append';
  const missing = missingStep(activity);
  return `meanwhile, ${list(clauses)}${missing === undefined ? '' : `, but ${missing}`}`;
}

function requestsText(
  kind: RequestKind,
  senders: readonly Sender[],
  { hasUnmarkedPreVotes }: Activity,
): string {
  const who = list(senders.map(([node]) => node));
  const tallies = senders.map(([, tally]) => tally);
  const peers = new Set(tallies.flatMap((tally) => [...tally.peers]));
  const receivers = peers.size > maxNamedPeers ? plural(peers.size, 'node') : list([...peers].sort());
  const whom = list([...peers].sort()) === who ? 'each other' : receivers;
  const requests = plural(total(tallies, 'sent'), kind);
  if (kind === 'vote' || kind === 'pre-vote') {
    const doubt = kind === 'vote' && hasUnmarkedPreVotes ? ' or pre-votes' : '';
    return `${who} asked ${whom} for ${requests}${doubt}${answersText(tallies, 'granted')}`;
  }
  const terms = new Set(tallies.flatMap((tally) => [...tally.terms])).size;
  const inTerms = terms > 1 ? ` in ${plural(terms, 'term')}` : '';
  return `${who} sent ${requests} to ${whom}${inTerms}${answersText(tallies, 'accepted')}`;
}

function answersText(tallies: readonly RequestTally[], acceptedWord: string): string {
  const answers = (['accepted', 'refused'] as const).flatMap((answer) => {
    const count = total(tallies, answer);
    const amount = count > 1 && count === total(tallies, 'sent') ? 'all' : groupedDigits(count);
    return count === 0 ? [] : `${amount} ${answer === 'accepted' ? acceptedWord : answer}`;
  });
  return answers.length === 0 ? '' : ` (${answers.join(', ')})`;
}

function total(tallies: readonly RequestTally[], count: 'sent' | 'accepted' | 'refused'): number {
  return tallies.reduce((sum, tally) => sum + tally[count], 0);
}

/** The first step toward a working leader that did not happen. */
function missingStep({ requests, silentNodes }: Activity): string | undefined {
  if (silentNodes.length > 0) return `${list(silentNodes)} sent no Raft message`;
  if (requests.has('append')) return undefined;
  return requests.has('pre-vote') && !requests.has('vote')
    ? 'no node asked for a vote'
    : 'no node sent an append';
}
