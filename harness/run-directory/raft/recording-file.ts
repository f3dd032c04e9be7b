// raft.jsonl.gz in a run directory: a header, and then a line for each event, so that Raft's rules can be checked again. A message
// that arrives is written only as a reference to the line that sent it.

import { appendFileSync, createReadStream, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { createGunzip, gzipSync } from 'node:zlib';
import * as v from 'valibot';
import type { RaftEvent, RaftRecording, Transfer } from '../../../checkers/raft/events.ts';
import { UsageError } from '../../core/errors.ts';
import { fileInDirectory } from '../file-in-directory.ts';
import { LineSplitter } from './line-splitter.ts';
import { EventLog } from './packing/event-log.ts';
import { mergeLogs } from './packing/merge-logs.ts';

const fileName = 'raft.jsonl.gz';
const chunkLength = 64 * 1024;

const headerSchema = v.object({
  format: v.literal(1),
  source: v.picklist(['network', 'files']),
  isCutOff: v.exactOptional(v.literal(true)),
  cutOffReason: v.exactOptional(v.string()),
});

/** Synchronous, so that it takes no part in the scheduling of a simulated run. Each chunk is therefore a gzip member of its own. */
export function writeRaftRecording(directory: string, { events, ...header }: RaftRecording): void {
  const file = join(directory, fileName);
  let text = `${JSON.stringify({ format: 1, ...header })}\n`;
  const flush = (): void => {
    appendFileSync(file, gzipSync(text, { level: 1 }));
    text = '';
  };
  writeFileSync(file, '');
  for (const event of events) {
    if (text.length >= chunkLength) flush();
    const isArrival = event.kind === 'receive' && event.sentAs !== undefined;
    text += `${JSON.stringify(isArrival ? { time: event.time, sentAs: event.sentAs } : event)}\n`;
  }
  flush();
}

/** Undefined if the run saw no message of Raft. Throws UsageError if the file is damaged. */
export async function readRaftRecording(directory: string): Promise<RaftRecording | undefined> {
  const file = await fileInDirectory(directory, fileName);
  try {
    const log = new EventLog();
    let first: v.InferOutput<typeof headerSchema> | undefined;
    await forEachLine(file, (line) => {
      if (first === undefined) first = v.parse(headerSchema, JSON.parse(line));
      else if (line !== '') addEvent(log, JSON.parse(line) as Partial<Transfer>);
    });
    if (first === undefined) throw new Error('it is empty');
    const { format: _, ...header } = first;
    return { ...header, events: mergeLogs([log]) };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new UsageError(`${file}: not a recording of Raft's messages (${(error as Error).message})`);
  }
}

async function forEachLine(file: string, onLine: (line: string) => void): Promise<void> {
  // The loop throws the errors of both streams.
  const chunks = pipeline(createReadStream(file), createGunzip(), () => {});
  const splitter = new LineSplitter();
  for await (const chunk of chunks) for (const line of splitter.split(chunk as Buffer)) onLine(line);
  const rest = splitter.takeRest();
  if (rest !== '') onLine(rest);
}

function addEvent(log: EventLog, line: Partial<Transfer>): void {
  const { time, sentAs = -1, kind, message } = line;
  const isEarlier = Number.isInteger(sentAs) && sentAs >= 0 && sentAs < log.length;
  if (typeof time === 'number' && isEarlier && log.at(sentAs).kind === 'send')
    return log.addArrival(time, sentAs);
  const isWhole = (kind as RaftEvent['kind']) === 'start' || typeof message?.type === 'string';
  if (typeof time !== 'number' || !isWhole) throw new Error(`line ${log.length + 2} is not an event`);
  log.add(line as RaftEvent);
}
