// Reads the simulator's journal of a replay; see native/inspection/. Times become nanoseconds in the history.

import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

/** The machine on which the clients run. */
export const clientMachine = 'controller';

interface NodeEvent {
  readonly time: number;
  readonly node: string;
}

interface ProcessEvent extends NodeEvent {
  readonly process: number;
}

export interface TaskEvent extends ProcessEvent {
  /** A thread, or in Go a goroutine. */
  readonly task: number;
  /** Absent for clients. */
  readonly program?: number;
  /** For Go: the instruction's address, and then the return addresses. */
  readonly stack?: readonly number[];
}

interface CallEvent extends TaskEvent {
  /** The same in every replay. */
  readonly id: number;
  /** Whether the thread has polled, slept or waited for a lock since its previous event. */
  readonly hasWaited?: 1;
}

interface Payload {
  readonly size: number;
  /** Their beginning, one character per byte. */
  readonly bytes: string;
  /** Hides the user's secrets. Whatever quotes the bytes must apply it. */
  readonly mask?: ((text: string) => string) | undefined;
}

export interface Transfer extends CallEvent, Payload {
  readonly kind: 'send' | 'receive';
  /** These are absent for datagrams. */
  readonly connection?: number;
  readonly side?: number;
  readonly peer?: string;
}

export interface FileWrite extends CallEvent, Payload {
  readonly kind: 'write';
  readonly path: string;
  readonly offset: number;
  /** The number of bytes written, or a negative error number. */
  readonly result: number;
  readonly isSynchronous?: 1;
}

/** A sync's start, or its end with the result. */
export interface Sync extends CallEvent {
  readonly kind: 'sync' | 'synced';
  /** Absent if it covers any file. */
  readonly path?: string;
  readonly result?: number;
}

/** A fatal signal, which the process may yet handle, or an exit with an error (signal 0). */
export interface Crash extends CallEvent {
  readonly kind: 'crash';
  readonly signal: number;
}

export interface ProcessEnd extends ProcessEvent {
  readonly kind: 'end';
  readonly signal: number;
  readonly code: number;
}

export interface PowerLoss extends NodeEvent {
  readonly kind: 'power';
  /** As the simulator's `losses` command returns them. */
  readonly losses: string;
}

export type Call = Transfer | FileWrite | Sync | Crash;
export type Activity = Call | ProcessEnd | PowerLoss;

export interface Program extends NodeEvent {
  readonly kind: 'program';
  readonly number: number;
  readonly path: string;
  /** The number of its copy; negative if it could not be read. */
  readonly file: number;
  /** Seconds since 1970. */
  readonly modifiedAt: number;
  readonly entryPoint: number;
  readonly isGo: 0 | 1;
}

export interface FunctionEntry extends TaskEvent {
  readonly kind: 'entry';
  readonly address: number;
  readonly stackPointer: number;
}

/** One thread in a core file. */
export interface Capture extends TaskEvent {
  readonly kind: 'capture';
  readonly capture: number;
  /** The ID of the call that it shows; negative if there is none. */
  readonly event: number;
}

/** An executable or a library in a core file. */
export interface Mapping extends NodeEvent {
  readonly kind: 'mapping';
  readonly capture: number;
  readonly path: string;
  readonly file: number;
  readonly address: number;
}

export interface Journal {
  /** It also holds the copied files and the core files. */
  readonly directory: string;
  readonly activity: readonly Activity[];
  readonly programs: readonly Program[];
  readonly entries: readonly FunctionEntry[];
  readonly captures: readonly Capture[];
  readonly mappings: readonly Mapping[];
}

/** What every replay records. */
export type Recorded = Pick<Journal, 'activity' | 'programs'>;

export const copyName = (file: number): string => `file-${file}`;
export const coreName = (capture: number): string => `core-${capture}`;

/** Whether the simulator could read and copy the file. */
export function hasCopy({ file }: Program | Mapping): boolean {
  return file >= 0;
}

export function taskOf({ node, process, task }: TaskEvent): string {
  return `${node}/${process}/${task}`;
}

type Line = Activity | Program | FunctionEntry | Capture | Mapping;

/** `origin`: the simulator's time at the start of the history. Only payloads from `since` on are kept. */
export async function readJournal(
  directory: string,
  origin: number,
  since: number,
  mask?: Payload['mask'],
): Promise<Journal> {
  const activity: Activity[] = [];
  const programs: Program[] = [];
  const entries: FunctionEntry[] = [];
  const captures: Capture[] = [];
  const mappings: Mapping[] = [];
  for await (const line of createInterface({ input: createReadStream(join(directory, 'journal.jsonl')) })) {
    const parsed = JSON.parse(line) as Line;
    const event = { ...parsed, time: parsed.time - origin };
    if (event.kind === 'program') programs.push(event);
    else if (event.kind === 'entry') entries.push(event);
    else if (event.kind === 'capture') captures.push(event);
    else if (event.kind === 'mapping') mappings.push(event);
    else if (!('bytes' in event)) activity.push(event);
    else
      activity.push({
        ...event,
        mask,
        bytes: event.time < since ? '' : Buffer.from(event.bytes, 'hex').toString('latin1'),
      });
  }
  return { directory, activity, programs, entries, captures, mappings };
}
