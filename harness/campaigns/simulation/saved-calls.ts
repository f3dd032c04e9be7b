// Every system call in a simulated run, one per line. Used to find where a replay diverges.

import { createReadStream, createWriteStream, existsSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';

const fileName = 'calls.txt.gz';

/** The beginning of a message, with `\n` for line breaks. The line before it has the hash of the whole message. */
const textLine = /^([\d.]+ text )(.*)$/;
const httpHeaders = /^([^\\]*HTTP\/1\.\d[^\\]*)(?=\\n).*?(?=\\n\\n|$)/;

/** Rewrites the texts of a trace's messages. HTTP headers are dropped, since their credentials may be encoded. */
export async function maskTrace(trace: string, mask: (text: string) => string): Promise<void> {
  if (!existsSync(trace)) return;
  const maskText = (_line: string, start: string, text: string): string =>
    start + mask(text.replace(httpHeaders, String.raw`$1\n...`));
  async function* maskedLines(): AsyncGenerator<string> {
    for await (const line of linesOf(createReadStream(trace))) yield `${line.replace(textLine, maskText)}\n`;
  }
  await pipeline(maskedLines, createWriteStream(`${trace}.masked`));
  await rename(`${trace}.masked`, trace);
}

export async function saveCalls(trace: string, directory: string): Promise<void> {
  await pipeline(createReadStream(trace), createGzip(), createWriteStream(join(directory, fileName)));
}

/** The first lines that differ; undefined if all are equal, or if none were saved. */
export async function firstDifference(directory: string, trace: string): Promise<string | undefined> {
  const saved = join(directory, fileName);
  if (!existsSync(saved)) return undefined;
  const before = linesOf(createReadStream(saved).pipe(createGunzip()));
  const after = linesOf(createReadStream(trace));
  const [first, second] = [before[Symbol.asyncIterator](), after[Symbol.asyncIterator]()];
  try {
    for (;;) {
      const [one, two] = await Promise.all([first.next(), second.next()]);
      if (one.done === true && two.done === true) return undefined;
      // Only one of two equal texts may have been masked.
      if (one.value !== two.value && ![one, two].every(({ value }) => textLine.test(String(value))))
        return `recorded "${one.value ?? 'the end'}", replayed "${two.value ?? 'the end'}"`;
    }
  } finally {
    before.close();
    after.close();
  }
}

function linesOf(input: NodeJS.ReadableStream): Interface {
  return createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY });
}

/** The saved lines; none if no calls were saved. */
export function savedCalls(directory: string): AsyncIterable<string> {
  const saved = join(directory, fileName);
  return existsSync(saved) ? linesOf(createReadStream(saved).pipe(createGunzip())) : Readable.from([]);
}

export function hasSavedCalls(directory: string): boolean {
  return existsSync(join(directory, fileName));
}
