// Collects Raft's messages while a run lasts, lets faults wait for one, and records them in raft.jsonl.gz.

import type { Op } from '../../../../checkers/history/operation.ts';
import type { RaftEvent, RaftRecording, Transfer } from '../../../../checkers/raft/events.ts';
import type { NodeName } from '../../../core/environment.ts';
import { errorText } from '../../../core/error-text.ts';
import type { LeaderClaim } from '../../../core/system.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { RunTime } from '../../../core/time/run-time.ts';
import type { TrafficTap } from '../../../core/traffic-tap.ts';
import { isHeldToRaft, type RaftClaim, type RaftRole, raftRoles } from '../../../facts/raft-roles.ts';
import type { RecordedFacts } from '../../../facts/recorded-facts.ts';
import type { RaftMessages } from '../../../nemesis/raft-messages.ts';
import { followLogs } from '../../../run-directory/raft/packing/merge-logs.ts';
import { writeRaftRecording } from '../../../run-directory/raft/recording-file.ts';
import type { Project } from '../../../traffic/protocol.ts';
import type { RunningTest } from '../../state/running-test.ts';
import { findSaveDirectory, type Observer } from '../observer.ts';
import { FileSource } from './file-source.ts';
import type { MessageSource } from './message-source.ts';
import { NetworkSource } from './network-source.ts';

/** In real time, reading holds up the clients, so it is done in small portions. */
const readIntervalMs = { immediate: 1_000, delayed: 200 };
/** For the bytes that wait in the tap. A store that declares nothing gets the first limit until it has shown a request of Raft. */
const maxUnreadBytes = { atFirst: 1 << 20, later: 64 << 20 };

const unusableMessage = 'a message could not be used';

function projectOf({ system: { folder, protoFiles } }: RaftRole): Project {
  return { directories: [...new Set([folder ?? process.cwd(), process.cwd()])], protoFiles };
}

export class RaftWatch implements Observer, RaftMessages {
  readonly #test: RunningTest;
  readonly #claim: RaftClaim;
  readonly #time: RunTime;
  readonly #tap: TrafficTap | undefined;
  readonly #network: NetworkSource | undefined;
  readonly #files: FileSource | undefined;
  readonly #followers = new Map<MessageSource, () => RaftEvent | undefined>();
  /** Where the history begins on the environment's clock. */
  #origin: number | undefined;
  #nextReadAt = 0;
  #isProbing: boolean;
  #hasFailed = false;
  /** It counts only if the nodes write no files, since `raftMessage` may be meant for their lines alone. */
  #networkError: unknown;
  #final: RaftRecording | undefined;

  constructor(test: RunningTest) {
    const { plan, environment, time } = test;
    const { system, summary } = plan;
    const { nodes, trafficTap } = environment;
    const roles = raftRoles(system, summary.nodes);
    this.#test = test;
    this.#claim = summary;
    this.#time = time;
    this.#isProbing = !isHeldToRaft(summary);
    this.#tap = roles.length > 0 && (!this.#isProbing || trafficTap?.isImmediate) ? trafficTap : undefined;
    this.#network = this.#tap && new NetworkSource(this.#tap, roles, projectOf);
    this.#files = summary.declaresRaft && new FileSource(nodes, roles, time);
  }

  async beforeStart(): Promise<void> {
    await this.#tap?.start(this.#isProbing ? maxUnreadBytes.atFirst : maxUnreadBytes.later);
    this.#tap?.onBacklog?.(() => this.#read());
  }

  /** Must receive every event of the history, whose times pace the reading. */
  observe({ time, type, process, f }: Op): void {
    this.#origin ??= this.#time.now() - time;
    // By now, a Raft store has elected a leader.
    const hasServed = type === 'ok' && process !== 'nemesis' && f !== 'read';
    if (time < this.#nextReadAt && !(this.#isProbing && hasServed)) return;
    this.#nextReadAt = time + readIntervalMs[this.#tap?.isImmediate ? 'immediate' : 'delayed'] * nanosPerMs;
    this.#read();
    if (!this.#isProbing || !hasServed || this.#hasFailed) return;
    this.#isProbing = false;
    if (this.#network?.hasRequests !== true) this.#network?.stop('the nodes do not speak Raft');
    else if (this.#network.cutOffReason === undefined) this.#tap?.setLimit(maxUnreadBytes.later);
  }

  get isLive(): boolean {
    const source = this.findSource();
    if (source !== 'network') return source === 'files';
    // Only a declaration lets a newly readable protocol change the faults, so that saved findings repeat.
    const { declaresRaft, isKnownRaft } = this.#claim;
    const mayAim = declaresRaft ?? (!isKnownRaft && this.#network?.hasJsonRequests === true);
    return mayAim && this.#tap?.isImmediate === true;
  }

  findSource(): RaftRecording['source'] | undefined {
    const source = this.#source();
    return source?.cutOffReason === undefined && !this.#hasFailed ? source?.name : undefined;
  }

  takeSent(): readonly Transfer[] {
    const source = this.#source();
    if (source === undefined) return [];
    // Looking for files at every message would cost more than the messages do.
    if (source === this.#network) this.#readNetwork();
    else this.#read();
    const next = this.#followers.getOrInsertComputed(source, ({ logs }) => followLogs(logs));
    const sent: Transfer[] = [];
    for (let event = next(); event !== undefined; event = next()) if (event.kind === 'send') sent.push(event);
    return sent;
  }

  leadersAmong(nodes: readonly NodeName[]): readonly LeaderClaim[] | undefined {
    this.#read();
    return this.isLive ? this.#source()?.appends.leadersAmong(nodes, this.#time.now()) : undefined;
  }

  beforeStop(): Promise<void> {
    return this.#flush();
  }

  /** Must be called while the nodes still run, if they do, so that the tap can look at their connections. */
  async #flush(): Promise<void> {
    if (this.#network?.cutOffReason === undefined) await this.#tap?.flush?.();
    this.#read();
  }

  async afterStop(): Promise<void> {
    const { state } = this.#test;
    const directory = findSaveDirectory(this.#test);
    if (directory === undefined) return;
    try {
      await this.#readRest();
      const recording = this.#final ?? this.recording();
      Object.assign(state.seen, this.#facts());
      state.recordings.raftRecording = recording;
      if (recording !== undefined) writeRaftRecording(directory, recording);
    } catch (error) {
      reportError(this.#test, error);
    }
  }

  async #readRest(): Promise<void> {
    await this.#flush();
    if (!this.#hasFailed) await this.#files?.readRest().catch((error: unknown) => this.#fail(error));
    this.#files?.removeFiles();
    if (this.#networkError !== undefined && !this.#files?.hasMessages) this.#fail(this.#networkError);
  }

  /** The messages so far, or up to where the recording was cut off; undefined if they are only seen with a delay. */
  peek(): RaftRecording | undefined {
    this.#read();
    return this.#files?.hasMessages || this.#tap?.isImmediate ? this.recording() : undefined;
  }

  /** The bytes between the nodes, for as long as the network has been watched. */
  sentBytes(): number {
    this.#read();
    return this.#network?.sentBytes ?? 0;
  }

  /** How many events have been read. */
  get eventCount(): number {
    return this.#source()?.logs.reduce((sum, { length }) => sum + length, 0) ?? 0;
  }

  /** Whether the tap has turned out to miss messages, or the nodes' files would take the place of this recording. */
  async mayBeReplaced({ source }: RaftRecording): Promise<boolean> {
    await this.#flush();
    return this.#source()?.name !== source || (await this.#files?.hasLinesInContainers()) === true;
  }

  /** Makes this the run's recording, so that the final check reads the very messages that stopped the run. */
  endWith(recording: RaftRecording): void {
    this.#final = recording;
  }

  /** The events that have been read. It reads no further ones, so it cannot change a simulated run. */
  recording(): RaftRecording | undefined {
    const showsExample =
      this.#claim.declaresRaft && this.#network?.hasUnmappedMessages && !this.#network.isVoid;
    const source = this.#source() ?? (showsExample ? this.#network : undefined);
    if (source === undefined) return undefined;
    const { name, cutOffReason } = source;
    const events = source.events(this.#origin ?? this.#time.now());
    return { source: name, events, ...(cutOffReason !== undefined && { isCutOff: true, cutOffReason }) };
  }

  #facts(): Pick<RecordedFacts, 'raftUnseen' | 'raftObstacle'> {
    if (!isHeldToRaft(this.#claim) || this.#files?.hasMessages) return {};
    if (this.#network === undefined)
      return { raftUnseen: 'this environment cannot see the traffic between nodes' };
    const { cutOffReason, isVoid, obstacle } = this.#network;
    return {
      ...(cutOffReason !== undefined && { raftUnseen: cutOffReason }),
      ...(obstacle !== undefined && !isVoid && { raftObstacle: obstacle }),
    };
  }

  /** A store that writes its messages down does so because the network does not show them, or not all. */
  #source(): MessageSource | undefined {
    if (this.#files?.hasMessages) return this.#files;
    return this.#network?.hasRequests && !this.#network.isVoid ? this.#network : undefined;
  }

  #read(): void {
    if (this.#hasFailed) return;
    try {
      this.#files?.read();
    } catch (error) {
      return this.#fail(error);
    }
    if (this.#files?.hasMessages) return this.#network?.stop('the nodes write their messages down');
    this.#readNetwork();
  }

  #readNetwork(): void {
    try {
      this.#network?.read();
    } catch (error) {
      this.#networkError = error;
      this.#network?.stop(unusableMessage);
    }
  }

  /** The recording ends at the first unusable message. */
  #fail(error: unknown): void {
    this.#hasFailed = true;
    this.#network?.stop(unusableMessage);
    reportError(this.#test, error);
  }
}

function reportError({ plan, state }: RunningTest, error: unknown): void {
  // Without the declaration, unusable messages change no verdict.
  if (!plan.summary.declaresRaft)
    return state.warn(`Raft's rules were not checked to the end: ${errorText(error)}`);
  state.problem('Raft messages', error);
  // The event whose observer found the error is not in the history yet.
  if (state.currentStage === 'operations') queueMicrotask(() => state.end.forProblem());
}
