// Reads a large transaction file without allocating an object per operation.

import { open } from 'node:fs/promises';
import {
  TransactionLineReader,
  type TransactionLines,
} from '../transactions/reader/transaction-line-reader.ts';
import { FileDecoder } from './decode-file.ts';
import { chunksOf } from './read-history-file.ts';

/**
 * Returns undefined for a file in another form, which {@link readHistoryFile} reads or rejects. Throws a
 * HistoryFileError.
 */
export async function readTransactionLines(path: string): Promise<TransactionLines | undefined> {
  const decoder = new FileDecoder(path);
  const file = await open(path);
  try {
    const reader = new TransactionLineReader((await file.stat()).size);
    for await (const chunk of decoder.decode(chunksOf(file))) if (!reader.push(chunk)) return undefined;
    return decoder.isTruncated ? undefined : reader.end();
  } finally {
    await file.close();
  }
}
