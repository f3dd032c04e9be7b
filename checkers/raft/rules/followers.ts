// §5.3: a follower accepts and commits only what matches the leader's log. It cannot have matched an entry that never reached it.

import { maxMatchIndex } from '../dialect/translate.ts';
import { type AppendReply, entryText, hasEntries, type Position } from '../events.ts';
import { is, type MessageStep, type Step } from '../steps.ts';
import type { Commits } from './commits.ts';
import { type Finding, finding, type Knowledge } from './knowledge.ts';
import type { ReceivedEntries } from './received-entries.ts';

export class FollowerRules {
  readonly #knowledge: Knowledge;
  readonly #received: ReceivedEntries;
  readonly #commits: Commits;

  constructor(knowledge: Knowledge, received: ReceivedEntries, commits: Commits) {
    this.#knowledge = knowledge;
    this.#received = received;
    this.#commits = commits;
    if (knowledge.source === 'files')
      knowledge.doubts.set('what followers accept and commit', 'files need not list every message');
  }

  check(step: Step): Finding | undefined {
    if (!is(step, 'send', 'append-reply') || this.#knowledge.source === 'files') return undefined;
    const { commit } = step.message;
    return (
      this.#checkAppend(step) ??
      (commit === undefined ? undefined : this.checkCommit(step.node, commit, step.message.term || undefined))
    );
  }

  #checkAppend({ node, peer, message, answer: { requests } }: MessageStep<AppendReply>): Finding | undefined {
    const prevs = requests.flatMap(({ message: request }) =>
      request.type === 'append' && hasEntries(request) && request.term === message.term
        ? (request.prev ?? [])
        : [],
    );
    const [prev] = prevs;
    if (!message.success || prev === undefined || prevs.length < requests.length) return undefined;
    // It may succeed in part, and say how far its log matches.
    const matchIndex = maxMatchIndex(message, this.#knowledge.dialect);
    if (matchIndex < prev.index || !this.#lacksAll(node, prevs, 'unmatched-append', message.term))
      return undefined;
    const fact = `${node} accepted entries from ${peer} that follow ${entryText(prev)}, but no message had put that entry at that position in its log`;
    return { ...finding('unmatched-append', fact, [], prev.index), stated: { lackedTerm: prev.term } };
  }

  /** `reported` is the commit index in a reply or a status. */
  checkCommit(node: string, reported: number, term?: number): Finding | undefined {
    const { logs, hasLostState } = this.#knowledge;
    const { latest } = this.#commits;
    if (latest === undefined || hasLostState) return undefined;
    // The store may count entries here, and number them from 0 in its messages.
    const index = Math.min(reported - 1, latest.entry.index);
    const entry = { index, term: logs.termAt(latest.entry, index) ?? 0 };
    if (!this.#lacksAll(node, [entry], 'unmatched-commit', term)) return undefined;
    const fact = `${node} had committed up to index ${reported}, but had never received ${entryText(entry)}`;
    return {
      ...finding('unmatched-commit', fact, [latest.at], index),
      stated: { commit: reported, lackedTerm: entry.term },
    };
  }

  /** Counts the case unless it is in doubt. */
  #lacksAll(node: string, entries: readonly Position[], rule: Finding['rule'], maxTerm?: number): boolean {
    const lacksAll = !entries.some((entry) => this.#received.mayHave(node, entry, maxTerm));
    if (lacksAll || entries.every((entry) => entry.term > 0 && this.#received.has(node, entry)))
      this.#knowledge.count(rule);
    return lacksAll;
  }
}
