// The options and results of history file readers.

import type { FormatName } from '../formats/registry.ts';
import type { Ignored } from '../ignored.ts';
import type { Json } from '../json.ts';
import type { Reading } from '../readings/reading.ts';
import type { History } from './history.ts';
import type { HistoryFileError } from './history-file-error.ts';

export interface LoadedHistory {
  readonly history: History;
  /** Where the last op begins, if it is truncated because the writer was killed mid-write. */
  readonly truncated?: {
    readonly line: number;
    /** The rest of that op; empty for EDN. */
    readonly text: string;
  };
  readonly format: FormatName;
  /** Assumptions about what the file does not specify, one sentence each. */
  readonly notes: readonly string[];
  /** What the readers left out. */
  readonly ignored?: readonly Ignored[];
  /** Each record is a whole operation, and not an invocation or a completion. */
  readonly hasWholeOperations?: boolean;
  /** The file does not identify each call's client, so process numbers only distinguish overlapping calls. */
  readonly areClientsUnknown?: boolean;
  /** @internal The file calls no operation ok, so those that have an end and no error count as that. */
  readonly areSuccessesAssumed?: true;
  /** @internal Some columns have no role or were converted, and only `keepsFields` would keep them as they are. */
  readonly hasOtherColumns?: true;
  /** @internal The file numbers its functions, and this says which names they got, as in `Op 0 is get, 1 is put`. */
  readonly guessedFunctions?: string;
  /** The line on which an event begins, by its index. */
  readonly lineOf?: (event: number) => number;
  /** @internal The calls show that null stands for an absent key. */
  readonly isNullAbsent?: true;
  /** @internal The completions of deletes by their results, true or 1 and false or 0, if these may say whether the key existed. */
  readonly deleteResults?:
    | {
        readonly positive: readonly number[];
        readonly negative: readonly number[];
        readonly isCount: boolean;
      }
    | undefined;
  /** @internal The history has those results again, for a model that checks them. */
  readonly areDeleteResultsChecked?: true;
  /** @internal Reads the text again with the answers of a reading, which learns the questions that it leaves open. */
  readonly reread?: (reading: Reading) => LoadedHistory;
  /** Why this history cannot be checked. It can still be converted. */
  readonly ambiguity?: HistoryFileError;
}

/** Converts one object or row of a file to a record that Faultline reads, or to an array of any number of them. */
export type RecordMapper = (record: { [field: string]: Json }) => unknown;

export interface ReadOptions {
  readonly map?: RecordMapper | undefined;
  /**
   * For histories in run directories: accepts only JSON lines that need no assumptions. Only the end may be
   * truncated.
   */
  readonly strict?: boolean | undefined;
  /** In JSON lines, a read of null returned null even if no call wrote it, because the initial value is null. */
  readonly nullIsValue?: boolean | undefined;
  /** For custom models: keeps unknown columns as fields, and accepts Porcupine's `Input` and `Output`. */
  readonly keepsFields?: boolean | undefined;
  /** The answers to the questions that the file leaves open, as for `--assume`, such as `line-order`. */
  readonly assume?: readonly string[] | undefined;
  /** Detected by default. */
  readonly format?: FormatName | undefined;
  /** Whether client values are `[key, value]` pairs. Detected by default. */
  readonly keyed?: boolean | undefined;
  /**
   * For a versioned register: whether client values are `[version, value]` pairs, as in Jepsen's etcd test,
   * with nil for an unknown version. Such pairs are converted to the model's format. By default values are
   * unchanged.
   */
  readonly versioned?: boolean | 'detect' | undefined;
}
