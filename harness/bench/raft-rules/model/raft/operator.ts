// Changes the members: on request, as the `membership` fault does, and unasked, as a store's autopilot does.

import type { RequestedChange } from '../../../../../checkers/raft/members/requested-change.ts';
import { leaveJointConsensus, propose } from './leader.ts';
import { isMember, type Members, type Role, withRole } from './members.ts';
import type { RaftNode, World } from './node.ts';

interface Request {
  readonly from: number;
  readonly name: string;
  readonly role: Role;
}

export class Operator {
  readonly #world: World;
  readonly #finished: RequestedChange[] = [];
  #removed: readonly string[] = [];
  #request: Request | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** Its times are ticks. Like an adapter without `members`, it knows nothing of the store's own changes. */
  get history(): readonly RequestedChange[] {
    if (this.#request === undefined) return this.#finished;
    const { from, name } = this.#request;
    return [...this.#finished, { from, targets: [name] }];
  }

  /** Gets the latest leader in each tick. */
  visit(leader: RaftNode): void {
    const { log, commit, term, members } = leader;
    const isPending = log.entries.slice(commit).some((entry) => entry.members !== undefined);
    if (isPending || log.termAt(commit) !== term) return;
    if (members.oldVoters !== undefined) {
      if (leader.sometimes('leaves-joint-later', 0.05)) leaveJointConsensus(leader);
    } else if (leader.sometimes('changes-itself', 0.03)) this.#changeUnasked(leader);
    else if (this.#request !== undefined) this.#pursue(this.#request, leader);
    else if (leader.sometimes('changes-on-request', 0.1)) this.#request = this.#drawRequest(leader);
  }

  #changeUnasked(leader: RaftNode): void {
    const { random, names } = this.#world;
    const eligible = names.filter((name) => !this.#removed.includes(name) && name !== this.#request?.name);
    const count = leader.has('joint-consensus') ? 1 + random.integer(3) : 1;
    let next = leader.members;
    for (const name of random.shuffle(eligible).slice(0, count))
      next = withRole(next, name, random.pick<Role>(['voter', 'voter', 'learner', 'none']));
    if (next.voters.filter((name) => name !== this.#request?.name).length >= 2) change(leader, next);
  }

  #drawRequest(leader: RaftNode): Request | undefined {
    const { random, names, now } = this.#world;
    const name = random.pick([...names, ...this.#removed, ...this.#removed]);
    if (this.#removed.includes(name))
      return { from: now, name, role: leader.has('joins-as-learner') ? 'learner' : 'voter' };
    // An adapter that takes learners for voters may leave a single voter.
    const minVoters = leader.has('joins-as-learner') && !leader.has('changes-itself') ? 1 : 2;
    const canLeave = leader.members.voters.length > minVoters && names.length - this.#removed.length > 2;
    return canLeave ? { from: now, name, role: 'none' } : undefined;
  }

  #pursue({ from, name, role }: Request, leader: RaftNode): void {
    const joins = role !== 'none';
    if (isMember(leader.members, name) !== joins) {
      change(leader, withRole(leader.members, name, role));
      return;
    }
    const { names, now } = this.#world;
    this.#removed = joins ? this.#removed.filter((each) => each !== name) : [...this.#removed, name];
    const members = names.filter((each) => !this.#removed.includes(each));
    this.#finished.push({
      from,
      targets: [name],
      end: { time: now, members, rejoined: joins ? [name] : [] },
    });
    this.#request = undefined;
  }
}

function change(leader: RaftNode, next: Members): void {
  const joint = leader.has('joint-consensus') && { oldVoters: leader.members.voters };
  propose(leader, 'change', { ...next, ...joint });
}
