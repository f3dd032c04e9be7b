// Keeps what an adapter prints inside the simulator, where standard output leads nowhere.

import { Console } from 'node:console';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';

const outputFile = 'adapter.log';
/** The end of longer output is kept. */
const maxLength = 2 ** 20;
const quotedLines = 3;
const maxLineLength = 200;

let output = '';

/** Call this before each run. Faultline's own lines go to `process.stderr`, which stays as it is. */
export function captureAdapterOutput(): void {
  output = '';
  const sink = new Writable({
    write(chunk: Buffer, _encoding, done) {
      output += chunk.toString();
      if (output.length > 2 * maxLength) output = output.slice(-maxLength);
      done();
    },
  });
  Object.assign(console, new Console(sink));
  process.stdout.write = sink.write.bind(sink);
}

export function adapterOutput(mask: (text: string) => string = String): string {
  return output === '' ? '' : mask(output).slice(-maxLength);
}

export function saveAdapterOutput(runDirectory: string, mask?: (text: string) => string): void {
  if (output !== '') writeFileSync(join(runDirectory, outputFile), adapterOutput(mask));
}

/** A clause with its last distinct lines; undefined if there are none. */
export function describeAdapterOutput(text: string): string | undefined {
  const lines = text.split('\n').flatMap((line) => line.trim().slice(0, maxLineLength) || []);
  const last = [...new Set(lines.toReversed())].slice(0, quotedLines).toReversed();
  return last.length === 0 ? undefined : `the adapter printed: ${last.join(' | ')}`;
}

export function withAdapterOutput<Problem extends { readonly message: string }>(
  problem: Problem,
  runDirectory: string,
): Problem {
  const file = join(runDirectory, outputFile);
  const printed = existsSync(file) ? describeAdapterOutput(readFileSync(file, 'utf8')) : undefined;
  return printed === undefined
    ? problem
    : { ...problem, message: `${problem.message}; ${printed} (${outputFile})` };
}
