// Logs elections, step-downs and snapshots. It compares Raft's state before and after each step, so the core stays pure.

import type { Effects, Input } from '../raft/messages.ts';
import type { Raft } from '../raft/raft.ts';

type RaftView = Pick<Raft, 'role' | 'term' | 'leader' | 'votedFor' | 'lastIndex'>;
type Observed = Omit<RaftView, 'lastIndex'>;

export class RaftEventLog {
  readonly #raft: RaftView;
  readonly #log: (line: string) => void;
  #before: Observed;

  constructor(raft: RaftView, log: (line: string) => void) {
    this.#raft = raft;
    this.#log = log;
    this.#before = observe(raft);
  }

  /** Call after every step. */
  stepped(input: Input, { restore }: Pick<Effects, 'restore'>): void {
    const raft = this.#raft;
    const { role, term, leader, votedFor } = this.#before;
    if (raft.role !== role || raft.term !== term || raft.leader !== leader || raft.votedFor !== votedFor) {
      for (const line of transitions(this.#before, raft, input)) this.#log(line);
      this.#before = observe(raft);
    }
    if (input.kind === 'compact') this.#log(`took a snapshot at index ${input.index}`);
    if (restore !== undefined) this.#log(`installed the leader's snapshot at index ${restore.index}`);
  }
}

function observe({ role, term, leader, votedFor }: RaftView): Observed {
  return { role, term, leader, votedFor };
}

function* transitions(before: Observed, now: RaftView, input: Input): Generator<string> {
  const { role, term, leader, votedFor } = now;
  const isNewTerm = term !== before.term;
  if (before.role === 'leader' && role !== 'leader')
    yield `stepped down as leader of term ${before.term}: ${stepDownReason(isNewTerm, term, input)}`;
  if (role === 'pre-candidate' && before.role !== role)
    yield `election timeout in term ${term}: starting a pre-vote`;
  if (role === 'candidate' && isNewTerm) yield `starting an election for term ${term}`;
  if (role === 'leader' && before.role !== role)
    yield `elected leader for term ${term}, last log index ${now.lastIndex}`;
  if (role !== 'follower') return;
  if (votedFor !== null && (isNewTerm || votedFor !== before.votedFor))
    yield `voting for ${votedFor} in term ${term}`;
  if (leader !== null && (isNewTerm || leader !== before.leader)) yield `following ${leader} in term ${term}`;
}

function stepDownReason(isNewTerm: boolean, term: number, input: Input): string {
  if (isNewTerm) return `saw term ${term}${input.kind === 'receive' ? ` from ${input.from}` : ''}`;
  return input.kind === 'tick' ? 'lost contact with a majority' : 'no longer a voter';
}
