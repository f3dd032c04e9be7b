// Checks the safety properties of the Raft paper (figure 3), and that nodes write before they send (figure 2). The oracle sees all
// nodes, so it finds a violation long before it has an effect for clients. It does not use the server's rules, because a
// mutant may have replaced them.

import type { Effects, Entry, Index, Input, Membership, Message, Role, Term } from '../../raft/messages.ts';
import type { Raft } from '../../raft/raft.ts';
import type { Replica } from '../../server/replica.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';
import { DiskRecord } from './disk-record.ts';

export type RaftRule =
  | 'election safety'
  | 'log matching'
  | 'leader completeness'
  | 'state machine safety'
  | 'commitment'
  | 'persistence'
  | 'terms'
  | 'membership';

export interface BrokenRule {
  readonly rule: RaftRule;
  readonly summary: string;
  /** In microseconds since the start of the simulation. */
  readonly atUs: number;
}

/** Watches a world from now on, and reports only the first broken rule, at once. */
export function watchRules(world: World, broken: (what: BrokenRule) => void): void {
  let hasReported = false;
  const oracle = new RaftOracle((rule, summary) => {
    if (hasReported) return;
    hasReported = true;
    broken({ rule, summary, atUs: world.time.nowUs });
  });
  world.observe((machine) => {
    if (!hasReported) oracle.observe(machine);
  });
}

interface StateBeforeStep {
  readonly lastIndex: Index;
  readonly lastTerm: Term;
  readonly role: Role;
  readonly term: Term;
  readonly membership: Membership;
}

class RaftOracle {
  readonly #report: (rule: RaftRule, summary: string) => void;
  readonly #followed = new Map<string, Replica>();
  readonly #disks = new Map<string, DiskRecord>();
  readonly #leaders = new Map<Term, string>();
  /** Voters by term and candidate. */
  readonly #votes = new Map<string, Set<string>>();
  /** All entries that any node ever had, by term and index. */
  readonly #entries = new Map<string, { readonly data: string; readonly prevTerm: Term | undefined }>();
  /** By index, with the term of the leader that committed the entry. */
  readonly #committed = new Map<Index, { readonly entry: Entry; readonly inTerm: Term }>();
  #lastCommitted: Index = 0;
  /** Entries that change the membership. */
  readonly #changes: Entry[] = [];
  readonly #states = new Map<Index, { readonly hash: string; readonly node: string }>();
  readonly #applied = new Map<string, Index>();

  constructor(report: (rule: RaftRule, summary: string) => void) {
    this.#report = report;
  }

  /** Must be called after each event of the machine. */
  observe(machine: Machine): void {
    const replica = machine.watched?.replica;
    if (replica === undefined) return;
    const { name } = machine;
    if (this.#followed.get(name) !== replica) this.#follow(machine, replica);
    const { raft, applied } = replica;
    if (raft.role === 'leader') {
      const leader = this.#leaders.get(raft.term);
      if (leader === undefined) this.#leaders.set(raft.term, name);
      else if (leader !== name)
        this.#report('election safety', `term ${raft.term} has two leaders, ${leader} and ${name} (§5.2)`);
    }
    if (applied === 0 || applied === this.#applied.get(name)) return;
    this.#applied.set(name, applied);
    const hash = replica.hash();
    const other = this.#states.get(applied);
    if (other === undefined) this.#states.set(applied, { hash, node: name });
    else if (other.hash !== hash) {
      const nodes = `${other.node} and ${name}`;
      this.#report(
        'state machine safety',
        `${nodes} have different states after ${applied} entries (§5.4.3)`,
      );
    }
  }

  /** Watches the steps and the writes of a node that has started. */
  #follow({ name, disk }: Machine, replica: Replica): void {
    const { raft, storage } = replica;
    this.#followed.set(name, replica);
    // A cluster may start with data from outside, whose snapshots cover entries that were committed before the simulation.
    if (disk.isDamaged && this.#committed.size === 0)
      this.#lastCommitted = Math.max(this.#lastCommitted, replica.applied);
    const before = this.#disks.get(name);
    const record = new DiskRecord(raft, disk.isDamaged || replica.written !== undefined);
    this.#disks.set(name, record);
    const missing = before && record.missing(before);
    if (missing !== undefined)
      this.#report('persistence', `${name} restarts without ${missing}, which it had written (figure 2)`);
    const persist = storage.persist.bind(storage);
    storage.persist = (what) => {
      record.onWriteStart(what);
      const done = persist(what);
      // This handler is registered before the node's, so the record is updated first. The node handles errors.
      done.then(
        () => record.onWriteEnd(what),
        () => {},
      );
      return done;
    };
    const step = raft.step.bind(raft);
    raft.step = (now, input, leaseNow) => {
      const { role, term, membership, lastIndex } = raft;
      const lastTerm = raft.markOf(lastIndex)?.term ?? 0;
      if (input.kind === 'receive') this.#onReceive(name, raft, input.from, input.message);
      const effects = step(now, input, leaseNow);
      this.#afterStep(name, raft, { role, term, membership, lastIndex, lastTerm }, input, effects);
      return effects;
    };
  }

  /** Must be called before the step. */
  #onReceive(name: string, raft: Raft, from: string, message: Message): void {
    const { kind, term } = message;
    if (kind === 'vote' && message.granted) {
      const election = `${term} ${name}`;
      this.#votes.set(election, (this.#votes.get(election) ?? new Set()).add(from));
    }
    if (kind === 'install') this.#checkMembership(from, message.mark);
    const disk = this.#disks.get(from);
    if (disk === undefined || disk.isUnknown || kind === 'pre-vote') return;
    const lacks = (what: string): void =>
      this.#report('persistence', `${from} sends ${what} to ${name} before it is on its disk (figure 2)`);
    if (term > disk.term) return lacks(`term ${term}`);
    if (term < disk.newestTerm) return;
    const candidate = kind === 'request-vote' ? from : kind === 'vote' && message.granted ? name : undefined;
    if (candidate !== undefined && disk.votedFor !== candidate)
      return lacks(`its vote for ${candidate} in term ${term}`);
    if (kind !== 'appended' || raft.role !== 'leader' || raft.term !== term) return;
    const acknowledged = raft.markOf(message.match)?.term;
    if (acknowledged !== undefined && !disk.has(message.match, acknowledged))
      lacks(`the acknowledgement of entry ${message.match} of term ${acknowledged}`);
  }

  #afterStep(name: string, raft: Raft, before: StateBeforeStep, input: Input, effects: Effects): void {
    const { term } = raft;
    if (
      input.kind === 'receive' &&
      !/^(pre|request)-vote$/.test(input.message.kind) &&
      term < input.message.term
    )
      this.#report(
        'terms',
        `${name}, ${before.role} of term ${term}, ignores term ${input.message.term} (§5.1)`,
      );
    if (input.kind === 'receive' && input.message.kind === 'request-vote') {
      const { lastIndex, lastTerm } = input.message;
      const isBehind =
        lastTerm < before.lastTerm || (lastTerm === before.lastTerm && lastIndex < before.lastIndex);
      if (isBehind && effects.send.some(({ message }) => message.kind === 'vote' && message.granted))
        this.#report('leader completeness', `${name} votes for ${input.from}, whose log is behind (§5.4.1)`);
    }
    const wasLeader = before.role === 'leader' && before.term === term;
    if (raft.role === 'leader' && !wasLeader) this.#checkElection(name, raft);
    const added = effects.persist?.append ?? [];
    let prevTerm = added[0] && raft.markOf(added[0].index - 1)?.term;
    for (const entry of added) {
      this.#checkLogMatching(name, entry, prevTerm);
      prevTerm = entry.term;
    }
    this.#checkApplied(
      name,
      term,
      effects.apply,
      wasLeader ? [before.membership, raft.membership] : undefined,
    );
    if (wasLeader)
      for (const entry of added)
        if (entry.membership !== undefined) this.#checkMembershipChange(name, raft, before, entry);
  }

  /** §5.2: a leader has the votes of a majority. §5.4: its log has all committed entries. */
  #checkElection(name: string, raft: Raft): void {
    const { term, membership } = raft;
    const votes = this.#votes.get(`${term} ${name}`);
    if (!hasQuorum(membership, (id) => id === name || votes?.has(id) === true))
      this.#report(
        'election safety',
        `${name} is the leader of term ${term} without votes from a majority (§5.2)`,
      );
    let index = this.#lastCommitted;
    while ((this.#committed.get(index)?.inTerm ?? 0) >= term) index -= 1;
    const last = this.#committed.get(index)?.entry;
    const found = raft.markOf(index);
    if (last !== undefined && (raft.lastIndex < index || (found !== undefined && found.term !== last.term)))
      this.#report(
        'leader completeness',
        `${name} is the leader of term ${term} but lacks the committed entry ${index} (§5.4)`,
      );
  }

  /** §5.3: entries with the same index and term are equal, and so are all entries before them. */
  #checkLogMatching(name: string, { index, term, data }: Entry, prevTerm: Term | undefined): void {
    const key = `${index} ${term}`;
    const known = this.#entries.get(key);
    if (known === undefined) this.#entries.set(key, { data, prevTerm });
    else if (known.data !== data || (prevTerm ?? known.prevTerm) !== (known.prevTerm ?? prevTerm))
      this.#report(
        'log matching',
        `entry ${index} of term ${term} on ${name}, or the entry before it, differs from another node's (§5.3)`,
      );
  }

  /**
   * `memberships` lists the memberships that may have committed the entries; undefined unless the
   * node is the leader.
   */
  #checkApplied(
    name: string,
    term: Term,
    entries: readonly Entry[],
    memberships?: readonly Membership[],
  ): void {
    const last = entries.at(-1);
    if (last !== undefined && last.index > this.#lastCommitted) {
      const what = `entry ${last.index} of term ${last.term}`;
      const isStored = (id: string): boolean => this.#disks.get(id)?.has(last.index, last.term) === true;
      if (memberships === undefined)
        this.#report('commitment', `${name} applies ${what}, which no leader has committed (§5.3)`);
      else if (last.term !== term)
        this.#report(
          'commitment',
          `${name}, the leader of term ${term}, commits ${what} by counting replicas (§5.4.2)`,
        );
      else if (!memberships.some((membership) => hasQuorum(membership, isStored)))
        this.#report('commitment', `${name} commits ${what}, which a majority does not have on disk (§5.3)`);
      this.#lastCommitted = last.index;
    }
    for (const entry of entries) {
      const known = this.#committed.get(entry.index)?.entry;
      if (known === undefined) this.#committed.set(entry.index, { entry, inTerm: term });
      else if (known.term !== entry.term || known.data !== entry.data)
        this.#report(
          'leader completeness',
          `${name} applies entry ${entry.index} of term ${entry.term}, but the committed entry has term ${known.term} (§5.4)`,
        );
    }
  }

  /** §6, thesis §4.1, and the erratum of 2015. */
  #checkMembershipChange(
    name: string,
    raft: Raft,
    { membership: from }: StateBeforeStep,
    entry: Entry,
  ): void {
    const isCommitted = ({ index, term }: Entry): boolean => this.#committed.get(index)?.entry.term === term;
    const last = this.#changes.findLast(
      ({ index, term }) => index < entry.index && raft.markOf(index)?.term === term,
    );
    this.#changes.push(entry);
    const { voters = [], outgoing } = entry.membership ?? {};
    const differing = [...from.voters, ...voters].filter(
      (id) => !from.voters.includes(id) || !voters.includes(id),
    );
    const report = (violation: string): void =>
      this.#report('membership', `${name} changes the membership ${violation} (§6)`);
    if (last !== undefined && !isCommitted(last)) report('before the last change is committed');
    else if (from.outgoing !== undefined) return;
    else if ((this.#committed.get(this.#lastCommitted)?.inTerm ?? 0) < raft.term)
      report('before it has committed an entry of its term');
    else if (outgoing === undefined && differing.length > 1) report('by several voters in one step');
  }

  /** §7: a snapshot has the membership as of its last entry. */
  #checkMembership(from: string, { index, membership }: { index: Index; membership: Membership }): void {
    const last = this.#changes.findLast(
      (change) => change.index <= index && this.#committed.get(change.index)?.entry.term === change.term,
    );
    if (last?.membership === undefined || memberText(last.membership) === memberText(membership)) return;
    this.#report(
      'membership',
      `${from} has a snapshot of ${index} entries with the membership ${memberText(membership)} instead of ${memberText(last.membership)} (§7)`,
    );
  }
}

/**
 * §6: whether a majority meets the condition. During a membership change, both the old and the new
 * voters must.
 */
function hasQuorum(
  { voters, outgoing = voters }: Membership,
  meetsCondition: (id: string) => boolean,
): boolean {
  return [voters, outgoing].every((set) => 2 * set.filter(meetsCondition).length > set.length);
}

function memberText({ voters, outgoing = [] }: Membership): string {
  return (outgoing.length === 0 ? [voters] : [voters, outgoing])
    .map((ids) => ids.toSorted().join(', '))
    .join(' and formerly ');
}
