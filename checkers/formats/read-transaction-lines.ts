// Reads a large transaction file without allocating an object per operation.

import { Buffer } from 'node:buffer';
import { open } from 'node:fs/promises';
import type {
  TransactionLineReader,
  TransactionLines,
} from '../transactions/reader/transaction-line-reader.ts';
import { FileDecoder } from './decode-file.ts';
import { maxDetectionBytes } from './detect-format.ts';
import { chunksOf } from './read-history-file.ts';

/**
 * Returns undefined for a file in another form, which {@link readHistoryFile} reads or rejects. Throws a
 * HistoryFileError.
 */
export async function readTransactionLines(path: string): Promise<TransactionLines | undefined> {
  const decoder = new FileDecoder(path);
  const file = await open(path);
  try {
    let reader: TransactionLineReader | undefined;
    for await (const chunk of decoder.decode(chunksOf(file))) {
      reader ??= await readerFor(chunk, (await file.stat()).size);
      if (reader?.push(chunk) !== true) return undefined;
    }
    return decoder.isTruncated ? undefined : reader?.end();
  } finally {
    await file.close();
  }
}

/** Undefined if the text has no micro-operations, which saves most checks the time to load the code for transactions. */
async function readerFor(beginning: Uint8Array, size: number): Promise<TransactionLineReader | undefined> {
  const text = Buffer.from(beginning.subarray(0, maxDetectionBytes)).toString('latin1');
  if (!/\[\s*\[\s*[:"]/.test(text)) return undefined;
  return new (await import('../transactions/reader/transaction-line-reader.ts')).TransactionLineReader(size);
}
