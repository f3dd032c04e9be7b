// `faultline convert`: writes a history in another format, completely or not at all.

import { once } from 'node:events';
import { realpath, stat } from 'node:fs/promises';
import { readFileForConversion, readForConversion } from '../../checkers/formats/read-history-file.ts';
import { type WrittenFormat, writtenFormats } from '../../checkers/formats/registry.ts';
import { withoutVersions } from '../../checkers/formats/rules/remove-versions.ts';
import { sourceMarkOf } from '../../checkers/formats/rules/source-mark.ts';
import { assumedText } from '../../checkers/formats/text-readings.ts';
import { writeHistory } from '../../checkers/formats/write-history.ts';
import type { LoadedHistory } from '../../checkers/history/history-reader.ts';
import { ignoredText } from '../../checkers/ignored.ts';
import { requestedMapper } from '../check/requested-mapper.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { openAtomically } from '../core/write-atomically.ts';
import { separated } from '../plan/flags/flag-values.ts';
import { inputName, standardStream } from '../plan/flags/input-name.ts';
import { StatusLine } from '../terminal/status-line.ts';
import type { ConvertArguments } from './arguments/check-arguments.ts';

const chunkCharacters = 1024 * 1024;

export async function convertCommand(args: ConvertArguments): Promise<number> {
  const { in: from, out, force } = args;
  if (from === '')
    throw new UsageError('in: the name is empty; allowed: a history file, or - for standard input');
  if (out !== standardStream) await validateOutput(out, force);
  else if (force) throw new UsageError('--force needs an output file, not standard output');
  const to = args.to ?? formatByName(out);
  if (args.versioned !== undefined && to !== 'jsonl')
    throw new UsageError('--versioned needs --to jsonl; other formats keep values unchanged');
  const options = { format: args.format, keyed: args.keyed, map: await requestedMapper(args.map) };
  using waiting = new StatusLine();
  waiting.wait(`converting ${inputName(from)} …`);
  const text =
    from === standardStream
      ? await readForConversion(process.stdin, 'stdin', options)
      : await readFileForConversion(from, options);
  // The new file has only one of the readings.
  const asFound = assumedText(text, inputName(from), {
    assume: args.assume === undefined ? [] : separated(args.assume),
  });
  const loaded = to === 'jsonl' ? withVersionsResolved(asFound, args) : asFound;
  for (const note of notesOn(inputName(from), loaded, to)) waiting.print(note);
  const chunks = inChunks(writeHistory(loaded.history, to, sourceMarkOf(loaded)));
  if (out !== standardStream) await writeOutput(out, chunks, force);
  else for (const chunk of chunks) if (!process.stdout.write(chunk)) await once(process.stdout, 'drain');
  return exitCodes.valid;
}

/** In our format, Jepsen's `[nil 7]`, which has an unknown version, is 7: that is how the model versioned-register reads it. */
function withVersionsResolved(
  loaded: LoadedHistory,
  { in: from, keyed, versioned }: ConvertArguments,
): LoadedHistory {
  if (versioned === undefined && loaded.ambiguity === undefined) return loaded;
  const converted = withoutVersions(loaded, inputName(from), { keyed, versioned: versioned ?? 'detect' });
  if (converted.history === loaded.history) return converted;
  return { ...converted, notes: [...converted.notes, 'the new file needs --model versioned-register'] };
}

function formatByName(path: string): WrittenFormat {
  const format = writtenFormats.find((name) => path.toLowerCase().endsWith(`.${name}`));
  if (format !== undefined) return format;
  const target = path === standardStream ? 'standard output' : path;
  throw new UsageError(`--to: cannot infer the format of ${target}; allowed: ${writtenFormats.join(', ')}`);
}

/** Ambiguous values can be written to formats that keep the ambiguity. Ours does not. */
function notesOn(
  from: string,
  { notes, truncated, ambiguity, ignored }: LoadedHistory,
  to: WrittenFormat,
): string[] {
  if (ambiguity !== undefined && to === 'jsonl') throw ambiguity;
  return [
    ...notes.map((note) => `${from}: ${note}`),
    ...(ignored === undefined ? [] : [`${from}: not converted: ${ignoredText(ignored, 1000)}`]),
    ...(ambiguity === undefined ? [] : [ambiguity.message]),
    ...(truncated === undefined
      ? []
      : [`${from}:${truncated.line}: the last line is incomplete and was ignored`]),
  ];
}

function* inChunks(parts: Iterable<string>): Generator<string> {
  let chunk = '';
  for (const part of parts) {
    chunk += part;
    if (chunk.length < chunkCharacters) continue;
    yield chunk;
    chunk = '';
  }
  yield chunk;
}

/** Throws UsageError. */
async function writeOutput(path: string, chunks: Iterable<string>, force: boolean): Promise<void> {
  // Replace the file, not a link to it.
  const target = await realpath(path).catch(() => path);
  try {
    using file = openAtomically(target);
    for (const chunk of chunks) file.append(chunk);
    file.commit({ overwrite: force });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') throw taken(path);
    if (code === 'ENOENT') throw new UsageError(`${path}: cannot be written: its directory does not exist`);
    if (code !== undefined) throw new UsageError(`${path}: cannot be written: ${message}`);
    throw error;
  }
}

/** Only regular files may be replaced, never devices. Throws UsageError. */
async function validateOutput(path: string, force: boolean): Promise<void> {
  if (path === '') throw new UsageError('out: the name is empty; allowed: a file, or - for standard output');
  const there = await stat(path).catch(() => undefined);
  if (there === undefined) return;
  if (!there.isFile()) {
    const what = there.isDirectory() ? 'a directory' : 'not a regular file';
    throw new UsageError(
      `${path}: is ${what}; allowed: a new name, - for standard output, or a file and --force`,
    );
  }
  if (!force) throw taken(path);
}

function taken(path: string): UsageError {
  return new UsageError(`${path}: already exists; use another name, or --force to overwrite it`);
}
