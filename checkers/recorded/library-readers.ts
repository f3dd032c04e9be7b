// The library's readers. Their histories show the calls as they were recorded, and are checked as `faultline check` checks the file.

import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { checkable, parseForConversion, readFileForConversion } from '../formats/read-history-file.ts';
import { assumedReading, readAnswers } from '../formats/text-readings.ts';
import { HistoryFileError } from '../history/history-file-error.ts';
import type { LoadedHistory, ReadOptions } from '../history/history-reader.ts';
import { origins } from './history-origin.ts';

/** Throws a HistoryFileError. */
export async function readHistoryFile(path: string, options: ReadOptions = {}): Promise<LoadedHistory> {
  const absolute = resolve(path);
  const version = await versionOf(absolute);
  return withOrigin(await readFileForConversion(path, options), path, options, async (again) => {
    if (version !== undefined && version === (await versionOf(absolute)))
      return readFileForConversion(absolute, again);
    const remedy = 'read it with { keepsFields: true }';
    throw new HistoryFileError(
      path,
      undefined,
      `is gone or has changed, and a custom model needs all of its fields; ${remedy}`,
    );
  });
}

/** Parses a history from text. `name` is the file name for messages. Throws a HistoryFileError. */
export function parseHistory(text: string, name: string, options: ReadOptions = {}): LoadedHistory {
  const parse = (given: ReadOptions): LoadedHistory => parseForConversion(text, name, given);
  return withOrigin(parse(options), name, options, async (again) => parse(again));
}

/** Changes with the file's content. Undefined for what cannot be read twice, such as a pipe. */
async function versionOf(path: string): Promise<string | undefined> {
  const found = await stat(path).catch(() => undefined);
  return found?.isFile() === true ? `${found.ino} ${found.size} ${found.mtimeMs}` : undefined;
}

function withOrigin(
  text: LoadedHistory,
  file: string,
  read: ReadOptions,
  readAgain: (options: ReadOptions) => Promise<LoadedHistory>,
): LoadedHistory {
  const assume = readAnswers(read.assume ?? [], file);
  const recorded = assumedReading(text, file, assume);
  const loaded = checkable(recorded, file, read);
  const load = async (hasCustomModel: boolean): Promise<LoadedHistory> =>
    hasCustomModel && mayLackFields(recorded, read)
      ? assumedReading(await readAgain({ ...read, keepsFields: true }), file, assume)
      : recorded;
  origins.set(loaded.history, { file, read, assume, load });
  return loaded;
}

/** Whether `keepsFields` could give another history. Events keep their fields anyway, and so does a table with only standard columns. */
function mayLackFields(loaded: LoadedHistory, { keepsFields, map }: ReadOptions): boolean {
  if (keepsFields === true) return false;
  const isTable = loaded.format === 'csv' && map === undefined;
  return (isTable ? loaded.hasOtherColumns : loaded.hasWholeOperations) === true;
}
