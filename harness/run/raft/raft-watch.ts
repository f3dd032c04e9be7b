// Collects Raft's messages while a run lasts, and lets faults wait for one.

import type { Op } from '../../../checkers/history/operation.ts';
import type { RaftRecording, Transfer } from '../../../checkers/raft/events.ts';
import type { Environment, NodeName } from '../../core/environment.ts';
import type { MessageTap } from '../../core/message-tap.ts';
import type { LeaderClaim, System } from '../../core/system.ts';
import { rolesOf } from '../../core/system-roles.ts';
import { elapsedMs, nanosPerMs } from '../../core/time/clock.ts';
import type { RunTime } from '../../core/time/run-time.ts';
import { FileSource } from './file-source.ts';
import type { MessageSource } from './message-source.ts';
import { NetworkSource } from './network-source.ts';
import { followLogs, mergeLogs } from './packing/merge-logs.ts';
import type { RaftRole } from './read-message.ts';

const readIntervalMs = 1_000;
/** A fault that waits for a message sees it this much later at most. */
export const awaitIntervalMs = 4;
/** For the bytes that wait in the tap. A store that declares nothing gets the first limit until it has shown a request of Raft. */
const maxUnreadBytes = { atFirst: 1 << 20, later: 64 << 20 };

/** The roles that declare Raft, or else all that may speak it. A single node has nobody to send a message to. */
export function raftRoles(system: System, nodes: readonly NodeName[]): readonly RaftRole[] {
  const roles = rolesOf(system, nodes).filter((role) => role.nodes.length > 1 && !role.system.leaderless);
  const declaring = roles.filter((role) => role.system.raft === true);
  const chosen = declaring.length > 0 ? declaring : roles;
  return chosen.map(({ name, system, nodes }) => ({
    system,
    nodes,
    ...(chosen.length > 1 && { group: name }),
  }));
}

export function declaresRaft(system: System, nodes: readonly NodeName[]): boolean {
  return raftRoles(system, nodes).some((role) => role.system.raft === true);
}

export class RaftWatch {
  readonly #time: RunTime;
  readonly #tap: MessageTap | undefined;
  readonly #network: NetworkSource | undefined;
  readonly #files: FileSource | undefined;
  readonly #onError: (error: unknown) => void;
  /** Where the history begins on the environment's clock. */
  #origin: number | undefined;
  #nextReadAt = 0;
  #isProbing: boolean;
  #hasFailed = false;

  /** Must be created before the nodes start. `onError` is called for the first unusable message, at which the recording ends. */
  constructor(
    system: System,
    { nodes, messageTap }: Environment,
    time: RunTime,
    onError: (error: unknown) => void,
  ) {
    const names = nodes.map(({ name }) => name);
    const roles = raftRoles(system, names);
    const isDeclared = declaresRaft(system, names);
    this.#time = time;
    this.#onError = onError;
    this.#tap = roles.length > 0 ? messageTap : undefined;
    this.#network = this.#tap && new NetworkSource(this.#tap, roles);
    this.#files = isDeclared ? new FileSource(nodes, roles, time) : undefined;
    this.#isProbing = !isDeclared;
    this.#tap?.setLimit(isDeclared ? maxUnreadBytes.later : maxUnreadBytes.atFirst);
  }

  /** Must receive every event of the history, whose times pace the reading. */
  observe({ time, type, process, f }: Op): void {
    this.#origin ??= this.#time.now() - time;
    // By now, a Raft store has elected a leader.
    const hasServed = type === 'ok' && process !== 'nemesis' && f !== 'read';
    if (time < this.#nextReadAt && !(this.#isProbing && hasServed)) return;
    this.#nextReadAt = time + readIntervalMs * nanosPerMs;
    this.#read();
    if (!this.#isProbing || !hasServed || this.#hasFailed) return;
    this.#isProbing = false;
    if (this.#network?.hasRequests !== true) this.#network?.stop();
    else if (!this.#network.isCutOff) this.#tap?.setLimit(maxUnreadBytes.later);
  }

  /** Whether messages can be seen as they are sent. */
  get isLive(): boolean {
    const source = this.#source();
    return source !== undefined && !source.isCutOff && !this.#hasFailed;
  }

  /** Returns a function that waits for a message which a node sends from now on. Each call goes on where the last one has stopped. */
  follow(
    signal: AbortSignal,
  ): (isWanted: (sent: Transfer) => boolean, timeoutMs: number) => Promise<Transfer | undefined> {
    this.#read();
    const next = followLogs(this.#source()?.logs ?? []);
    return async (isWanted, timeoutMs) => {
      const startedAt = this.#time.now();
      while (!signal.aborted && elapsedMs(this.#time, startedAt) < timeoutMs) {
        this.#read();
        for (let event = next(); event !== undefined; event = next())
          if (event.kind === 'send' && isWanted(event)) return event;
        await this.#time.sleep(awaitIntervalMs, signal);
      }
      return undefined;
    };
  }

  /** Makes a crash that follows strike at once. */
  strikeNow(): void {
    this.#tap?.strikeNow?.();
  }

  /** Which of these nodes lead now. Undefined if the messages cannot tell. */
  leadersAmong(nodes: readonly NodeName[]): readonly LeaderClaim[] | undefined {
    this.#read();
    return this.isLive ? this.#source()?.appends.leadersAmong(nodes, this.#time.now()) : undefined;
  }

  /** Undefined if no message of Raft was seen. */
  async finish(): Promise<RaftRecording | undefined> {
    this.#read();
    if (!this.#hasFailed) await this.#files?.readRest().catch((error: unknown) => this.#fail(error));
    this.#files?.removeFiles();
    return this.#recording();
  }

  /** The messages so far; undefined unless they can be seen as they are sent. */
  peek(): RaftRecording | undefined {
    this.#read();
    return this.isLive ? this.#recording() : undefined;
  }

  #recording(): RaftRecording | undefined {
    const isDeclared = this.#files !== undefined;
    const source = this.#source() ?? (isDeclared && this.#network?.hasUnreadJson ? this.#network : undefined);
    if (source === undefined) return undefined;
    const events = mergeLogs(source.logs, this.#origin ?? this.#time.now());
    return { source: source.name, events, ...(source.isCutOff && { isCutOff: true }) };
  }

  /** A store that writes its messages down does so because the network does not show them, or not all. */
  #source(): MessageSource | undefined {
    if (this.#files?.hasMessages) return this.#files;
    return this.#network?.hasRequests ? this.#network : undefined;
  }

  #read(): void {
    if (this.#hasFailed) return;
    try {
      this.#files?.read();
      if (this.#files?.hasMessages && this.#network?.isCutOff === false) this.#network.stop();
      this.#network?.read();
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    this.#hasFailed = true;
    this.#tap?.setLimit(0);
    this.#onError(error);
  }
}
