// Reads a JSON file that people type or edit: a configuration, a fault schedule or a saved finding.

import { readFile } from 'node:fs/promises';
import { errorMessage } from '../../../checkers/error-message.ts';
import { UsageError } from '../../core/errors.ts';
import { parseJsonc } from './parse-jsonc.ts';

/** Throws UsageError that names `place`. */
export async function readJsonc(path: string, place = path): Promise<unknown> {
  const bytes = await readFile(path).catch((error: unknown) => {
    throw new UsageError(`${place}: cannot be read: ${errorMessage(error)}`, { cause: error });
  });
  return parseJsonc(decode(bytes, place), place);
}

function decode(bytes: Uint8Array, place: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch (error) {
    throw new UsageError(`${place}: is not UTF-8 text; save it with the encoding UTF-8`, { cause: error });
  }
}
