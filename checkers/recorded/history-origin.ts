// What the calls of a file mean depends on their checker, so the library remembers where each history that it has read came from.

import type { History } from '../history/history.ts';
import type { LoadedHistory, ReadOptions } from '../history/history-reader.ts';
import type { Answers } from '../readings/questions.ts';

export interface HistoryOrigin {
  /** The file's name for messages. */
  readonly file: string;
  readonly read: ReadOptions;
  readonly assume: Answers;
  /** The operations as they were recorded, for a built-in model or for a custom one. Throws a HistoryFileError. */
  readonly load: (hasCustomModel: boolean) => Promise<LoadedHistory>;
}

export const origins = new WeakMap<History, HistoryOrigin>();
