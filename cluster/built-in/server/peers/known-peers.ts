// Remembers the data directory of each member. A member that returns with another one has lost its vote, term and
// acknowledged entries, and two majorities might then share no node that remembers them (§5.1, figure 2: persistent
// state). So it is refused until it has been removed and added again.

import { join as pathOf } from 'node:path';
import * as v from 'valibot';
import type { Membership, NodeId } from '../../raft/messages.ts';
import type { Disk } from '../host.ts';
import { checkedText, readText, replaceFile } from '../storage/data-directory.ts';
import { StorageError } from '../storage/storage-error.ts';

/** A node between being added and being removed, with one data directory. */
export interface NodeIdentity {
  /** Random, chosen when the data directory was created. */
  readonly incarnation: string;
  /** The number of this join, see `Membership.joins`. 0 for an initial member, or if the node does not know it. */
  readonly join: number;
}

/** A node in the membership. */
export interface MembershipEntry {
  readonly isMember: boolean;
  readonly join: number;
}

/**
 * `lost`: the node has another directory than before and was not added again since. `unsure`: it would count as the one
 * that was added last, but does not claim to be. Otherwise the identity to remember.
 */
export type PeerAssessment = 'lost' | 'unsure' | { readonly known: NodeIdentity | undefined };

/** The number of the latest join, which the node must state before it is accepted. */
export interface JoinChallenge {
  readonly joined: number;
}

/**
 * `claimed` is what the node itself reports, and the last argument is its entry in this node's
 * membership; either log may be ahead. Non-members have acknowledged nothing, so nothing is
 * remembered about them. The hello of a removed and wiped node may arrive after a new node was
 * added under its name. Only a running node can be told the number of that join and repeat it.
 */
export function checkIdentity(
  known: NodeIdentity | undefined,
  claimed: NodeIdentity,
  { isMember, join }: MembershipEntry,
): PeerAssessment {
  const latest = { incarnation: claimed.incarnation, join: Math.max(claimed.join, join) };
  if (known === undefined && !isMember) return { known };
  if (known !== undefined && latest.join <= known.join) {
    return known.incarnation === claimed.incarnation ? { known } : 'lost';
  }
  return claimed.join < join ? 'unsure' : { known: latest };
}

/**
 * Whether a refused node can conclude that its data is lost. `join` is the number in its own log, `seenJoin` the one that the
 * peer has seen. If its log has no join, it is an initial member, or is being added and has no data yet.
 */
export function isDefinitelyLost(join: number, seenJoin: number, mayBeInitialMember: boolean): boolean {
  return join === 0 ? mayBeInitialMember : join <= seenJoin;
}

export function membershipEntryOf(
  node: NodeId,
  { voters, outgoing = [], learners, joins = {} }: Membership,
): MembershipEntry {
  const isMember = [voters, outgoing, learners].some((nodes) => nodes.includes(node));
  return { isMember, join: (Object.hasOwn(joins, node) ? joins[node] : undefined) ?? 0 };
}

/**
 * Whether answers about the log may count for this node. Not while it is being added (`latest`: the last membership in
 * the log, `committed`: the last applied one): answers of an earlier node with this name may still arrive, and only the
 * committed join decides which one is meant. Nothing waits for these answers, since the new node does not vote. A voter
 * was certainly added, even if this node does not know yet that it is committed.
 */
export function mayCount(node: NodeId, latest: Membership, committed: Membership): boolean {
  const { voters, outgoing = [], learners } = latest;
  if (voters.includes(node) || outgoing.includes(node)) return true;
  return (
    learners.includes(node) &&
    membershipEntryOf(node, latest).join === membershipEntryOf(node, committed).join
  );
}

/** Prefix of an incarnation that is refused from now on. No directory has such an incarnation. */
const refused = 'not ';

const fileName = 'peers.json';
const format = 1;
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const peer = v.tuple([v.string(), v.string(), count]);
const fileShape = v.object({ format: v.literal(format), peers: v.array(peer), check: count });

export class KnownPeers {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #checkPeer: typeof checkIdentity;
  #identities: ReadonlyMap<NodeId, NodeIdentity>;
  #written: Promise<void> = Promise.resolve();

  private constructor(
    disk: Disk,
    path: string,
    identities: ReadonlyMap<NodeId, NodeIdentity>,
    checkPeer: typeof checkIdentity,
  ) {
    this.#disk = disk;
    this.#checkPeer = checkPeer;
    this.#path = path;
    this.#identities = identities;
  }

  /** Rejects with StorageError if the file is damaged. A missing file means that no member was seen yet. */
  static async open(disk: Disk, directory: string, checkPeer = checkIdentity): Promise<KnownPeers> {
    const path = pathOf(directory, fileName);
    if (!(await disk.exists(path))) return new KnownPeers(disk, path, new Map(), checkPeer);
    return new KnownPeers(disk, path, identitiesOf(path, await readText(disk, path)), checkPeer);
  }

  /**
   * Whether the node is accepted. A promise resolves when its identity is stored; until then its data must not be used.
   * Rejects with the disk's error.
   */
  admit(
    node: NodeId,
    claimed: NodeIdentity,
    entry: MembershipEntry,
  ): boolean | JoinChallenge | Promise<true> {
    const known = this.#identities.get(node);
    const decision = this.#checkPeer(known, claimed, entry);
    if (decision === 'lost') return false;
    if (decision === 'unsure') return { joined: entry.join };
    if (decision.known === undefined || isSame(decision.known, known)) return true;
    this.#identities = new Map(this.#identities).set(node, decision.known);
    return this.#write().then(() => true);
  }

  /**
   * Refuses the node's current identity until it is added again. Resolves when this is stored; `undefined` if it was
   * stored before. Rejects with the disk's error.
   */
  refuse(node: NodeId): Promise<void> | undefined {
    const known = this.#identities.get(node);
    if (known === undefined || known.incarnation.startsWith(refused)) return undefined;
    const former = { ...known, incarnation: `${refused}${known.incarnation}` };
    this.#identities = new Map(this.#identities).set(node, former);
    return this.#write();
  }

  /**
   * Forgets removed nodes, which may return with any identity. Resolves when this is stored. Rejects with the disk's
   * error.
   */
  async keepOnly(isMember: (node: NodeId) => boolean): Promise<void> {
    const kept = [...this.#identities].filter(([node]) => isMember(node));
    if (kept.length === this.#identities.size) return;
    this.#identities = new Map(kept);
    await this.#write();
  }

  /** The number of the join with which this node was last seen, or 0. */
  joinOf(node: NodeId): number {
    return this.#identities.get(node)?.join ?? 0;
  }

  /** Writes run one after the other, each with the latest state. */
  #write(): Promise<void> {
    this.#written = this.#written.then(() => replaceFile(this.#disk, this.#path, textOf(this.#identities)));
    return this.#written;
  }

  /** Waits for pending writes. */
  async close(): Promise<void> {
    await this.#written.catch(() => {});
  }
}

function isSame(identity: NodeIdentity, other: NodeIdentity | undefined): boolean {
  return identity.incarnation === other?.incarnation && identity.join === other.join;
}

function textOf(identities: ReadonlyMap<NodeId, NodeIdentity>): string {
  const peers = [...identities].map(([node, { incarnation, join }]) => [node, incarnation, join]);
  return checkedText({ format, peers });
}

function identitiesOf(path: string, text: string): ReadonlyMap<NodeId, NodeIdentity> {
  try {
    const { peers } = v.parse(fileShape, JSON.parse(text));
    const identities = new Map(peers.map(([node, incarnation, join]) => [node, { incarnation, join }]));
    if (textOf(identities) === text) return identities;
  } catch {
    // Unreadable files are reported as damaged below.
  }
  throw new StorageError(`${path}: damaged: its contents have changed since it was written`);
}
