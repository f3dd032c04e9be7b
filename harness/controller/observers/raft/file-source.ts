// Raft's messages, from the files to which the nodes append them.

import { type RaftEvent, reachedLimit } from '../../../../checkers/raft/events.ts';
import type { Node } from '../../../core/environment.ts';
import { outputPrefixes } from '../../../core/output-files.ts';
import type { RunTime } from '../../../core/time/run-time.ts';
import { type RaftRole, raftLogVariable } from '../../../facts/raft-roles.ts';
import { OutputCopies, outputDirectory, runsInContainer } from '../../../run-directory/node-output.ts';
import { EventLog } from '../../../run-directory/raft/packing/event-log.ts';
import { mergeLogs } from '../../../run-directory/raft/packing/merge-logs.ts';
import { AppendEvidence } from './append-evidence.ts';
import { LineReader, type ReadTime } from './files/line-reader.ts';
import { type FileLine, LocalFiles } from './files/message-files.ts';
import { entryCount, type MessageSource, maxRecordedItems } from './message-source.ts';
import { isUnrelated } from './read-message.ts';

/** A node whose clock is ahead is read last. It may exceed the limit until it has this much of an equal share. */
const minShare = 0.1;

interface Writer {
  readonly node: Node;
  /** Undefined if the node runs in a container. */
  readonly files: LocalFiles | undefined;
  readonly reader: LineReader;
  readonly log: EventLog;
  /** The lines that the current read has yet to take. */
  unread: Iterator<FileLine> | undefined;
  items: number;
}

type Clocks = Pick<RunTime, 'now' | 'wallMs'>;

export class FileSource implements MessageSource {
  readonly name = 'files';
  readonly appends = new AppendEvidence();
  cutOffReason: string | undefined;
  hasMessages = false;
  readonly #time: Clocks;
  readonly #writers: readonly Writer[];
  readonly #maxItems: number;
  #items = 0;
  #lastReadAt: number;

  constructor(nodes: readonly Node[], roles: readonly RaftRole[], time: Clocks, maxItems = maxRecordedItems) {
    this.#time = time;
    this.#maxItems = maxItems;
    this.#lastReadAt = time.now();
    this.#writers = roles.flatMap((role) =>
      nodes
        .filter(({ name }) => role.nodes.includes(name))
        .map((node) => ({
          node,
          files: runsInContainer(node) ? undefined : new LocalFiles(outputDirectory(node)),
          reader: new LineReader(node.name, role, this.#lastReadAt),
          log: new EventLog(),
          unread: undefined,
          items: 0,
        })),
    );
  }

  events(origin: number): Iterable<RaftEvent> {
    return mergeLogs(this.logs, origin);
  }

  get logs(): readonly EventLog[] {
    return this.#writers.map(({ log }) => log);
  }

  /** Reads the new lines of the files that are on this machine. Throws for an unusable line, and must not be called again then. */
  read(): void {
    for (const writer of this.#writers) writer.unread = writer.files?.newLines(false);
    this.#takeLines();
  }

  /** Reads all that is left, also in containers. Throws like {@link read}. */
  async readRest(): Promise<void> {
    using copies = new OutputCopies();
    for (const writer of this.#writers) {
      const files = writer.files ?? new LocalFiles(await copies.add(writer.node, outputPrefixes.raft));
      writer.unread = files.newLines(true);
    }
    this.#takeLines();
  }

  /** Whether {@link readRest} would find lines that {@link read} cannot reach. */
  async hasLinesInContainers(): Promise<boolean> {
    using copies = new OutputCopies();
    for (const { node } of this.#writers.filter(({ files }) => files === undefined)) {
      const files = new LocalFiles(await copies.add(node, outputPrefixes.raft));
      for (const line of files.newLines(true)) if (typeof line === 'string' && line !== '') return true;
    }
    return false;
  }

  /** They hold the entries' contents, and would stay in the run directory. */
  removeFiles(): void {
    for (const { files } of this.#writers) files?.remove();
  }

  #takeLines(): void {
    if (this.cutOffReason !== undefined) return;
    const readTime = { now: this.#time.now(), wallMs: this.#time.wallMs() };
    let failure: Error | undefined;
    for (let writer = this.#nextWriter(); writer !== undefined; writer = this.#nextWriter()) {
      try {
        this.#takeLine(writer, readTime);
      } catch (cause) {
        // The other nodes' lines may still show a breach.
        writer.unread = undefined;
        const place = `line ${writer.reader.lineNumber} of ${writer.node.name}'s ${raftLogVariable}`;
        failure ??= new Error(`${place}: ${(cause as Error).message}`, { cause });
      }
    }
    this.#lastReadAt = readTime.now;
    if (failure !== undefined) throw failure;
  }

  /** The one that is furthest behind, so that the limit cuts all files off at about the same time. */
  #nextWriter(): Writer | undefined {
    let next: Writer | undefined;
    for (const writer of this.#writers)
      if (writer.unread !== undefined && (next === undefined || isBehind(writer, next))) next = writer;
    return next;
  }

  #takeLine(writer: Writer, readTime: ReadTime): void {
    const line = writer.unread?.next();
    const hasShare = writer.items >= (minShare * this.#maxItems) / this.#writers.length;
    if (line === undefined || line.done) {
      writer.unread = undefined;
    } else if (this.#items > this.#maxItems && hasShare) {
      writer.unread = undefined;
      this.cutOffReason = reachedLimit;
    } else {
      for (const event of writer.reader.read(line.value, readTime)) this.#record(writer, event);
    }
  }

  #record(writer: Writer, event: RaftEvent): void {
    writer.log.add(event);
    // The line was not there at the last read, whatever the node's clock says.
    this.appends.observe(event, Math.max(event.time, this.#lastReadAt));
    if (event.kind === 'start') return;
    this.hasMessages ||= !isUnrelated(event.message);
    const items = 1 + entryCount(event.message);
    writer.items += items;
    this.#items += items;
  }
}

function isBehind(a: Writer, b: Writer): boolean {
  return a.reader.time === b.reader.time ? a.items < b.items : a.reader.time < b.reader.time;
}
