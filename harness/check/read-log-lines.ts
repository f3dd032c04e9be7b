import { createReadStream, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseJson } from '../../checkers/json.ts';
import { arrivalsFile } from '../facts/node-logs.ts';

export interface ArrivedLine {
  readonly text: string;
  /** Milliseconds since 1970 by the controller's clock; undefined if the log was not watched. */
  readonly arrivedMs?: number;
}

const lineFeed = 10;

/** Yields the lines of a node's log with their arrival times. */
export async function* readLogLines(file: string): AsyncGenerator<ArrivedLine> {
  const arrivals = file.endsWith('/log.txt') ? readArrivals(join(dirname(file), arrivalsFile)) : [];
  let next = 0;
  let read = 0;
  const lineOf = (bytes: Buffer): ArrivedLine => {
    read += bytes.length + 1;
    while (next < arrivals.length - 1 && (arrivals[next]?.bytes ?? 0) < read) next++;
    const arrivedMs = arrivals[next]?.wallMs;
    const text = bytes.toString('utf8').replace(/\r$/, '');
    return { text, ...(arrivedMs !== undefined && { arrivedMs }) };
  };
  let rest: Buffer[] = [];
  for await (const chunk of createReadStream(file) as AsyncIterable<Buffer>) {
    let from = 0;
    for (let end = chunk.indexOf(lineFeed); end !== -1; end = chunk.indexOf(lineFeed, from)) {
      yield lineOf(Buffer.concat([...rest, chunk.subarray(from, end)]));
      rest = [];
      from = end + 1;
    }
    if (from < chunk.length) rest.push(chunk.subarray(from));
  }
  if (rest.length > 0) yield lineOf(Buffer.concat(rest));
}

function readArrivals(file: string): { readonly wallMs: number; readonly bytes: number }[] {
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch {
    // A log that was not watched has no arrivals file.
    return [];
  }
  return text.split('\n').flatMap((line) => {
    const pair = parseJson(line);
    const [wallMs, bytes] = Array.isArray(pair) ? (pair as readonly unknown[]) : [];
    return typeof wallMs === 'number' && typeof bytes === 'number' ? [{ wallMs, bytes }] : [];
  });
}
