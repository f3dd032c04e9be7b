// The situations in which Raft's rules matter. A run that never reaches one says nothing about the code that handles it.

import { endOf, isOlder, type Position } from './events.ts';
import { acceptedRequest, type NodeViews } from './node-views.ts';
import type { Commits } from './rules/commits.ts';
import type { Knowledge } from './rules/knowledge.ts';
import { grantedTerm, voteRequests } from './rules/votes.ts';
import { is, type Step } from './steps.ts';

/** Each as a clause. */
export const situations = {
  'older-log-refused': 'a vote was refused for an older log',
  'voter-restarted': 'a voter restarted within its term',
  'entries-inherited': 'a leader inherited uncommitted entries',
  'entries-overwritten': "a follower's conflicting entries were overwritten",
  'entries-replaced': "a follower's conflicting entries were replaced by a snapshot",
  'late-message': 'a late append or reply arrived',
} as const;

export type Situation = keyof typeof situations;

export const situationNames = Object.keys(situations) as readonly Situation[];

/** Returns a function that must get each step before `views` does. */
export function situationFinder(
  knowledge: Knowledge,
  views: NodeViews,
  commits: Commits,
): (step: Step) => Situation | undefined {
  const { dialect, logs } = knowledge;
  const lastVotes = new Map<
    string,
    { readonly term: number; readonly candidate: string; readonly at: number }
  >();

  return (step) => {
    const { node } = step;
    const view = views.of(node);
    const conflictsWith = (end: Position | undefined): boolean =>
      end !== undefined && view.last !== undefined && logs.conflict(view.last, end);
    if (is(step, 'send', 'vote-reply')) {
      const term = grantedTerm(step, dialect);
      if (term !== undefined) lastVotes.set(node, { term, candidate: step.peer, at: step.number });
    }

    if (is(step, 'receive', 'vote')) {
      const last = lastVotes.get(node);
      const isRival =
        last?.term === step.message.term && last.candidate !== step.peer && view.term === last.term;
      return isRival && knowledge.restartAfter(node, last.at) !== undefined ? 'voter-restarted' : undefined;
    }
    if (is(step, 'send', 'vote-reply') && step.message.granted !== true) {
      const isForOlderLog = voteRequests(step).some(
        ({ message: { term, last } }) => term > view.term && last && view.last && isOlder(last, view.last),
      );
      return isForOlderLog ? 'older-log-refused' : undefined;
    }
    if (is(step, 'send', 'append') && view.role === 'candidate' && view.last !== undefined) {
      const committed = commits.before(step.message.term)?.entry.index ?? Infinity;
      return view.last.index > committed ? 'entries-inherited' : undefined;
    }
    if (is(step, 'send', 'append-reply') && step.message.success) {
      const request = acceptedRequest(step);
      return request?.type === 'append' && conflictsWith(endOf(request)) ? 'entries-overwritten' : undefined;
    }
    if (is(step, 'receive', 'snapshot') && step.message.term >= view.term && conflictsWith(step.message.last))
      return 'entries-replaced';
    const isLate = is(step, 'receive', 'append', 'append-reply') && step.message.term < view.term;
    return isLate ? 'late-message' : undefined;
  };
}
