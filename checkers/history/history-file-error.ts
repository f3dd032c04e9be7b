// Errors for files that cannot be read as a history.

/**
 * Line and column are 1-based, the column in UTF-16 code units. Without a column, the whole line is meant.
 */
export interface Place {
  readonly line: number;
  readonly column?: number | undefined;
}

/**
 * A violation of a text format: what was found and what is allowed. Readers that know the file convert it to a
 * HistoryFileError.
 */
export class FormatError extends Error {
  override name = 'FormatError';
  /** Absent if only the caller knows the position. */
  readonly place: Place | undefined;
  constructor(message: string, place?: Place) {
    super(message);
    this.place = place;
  }
}

/**
 * One line for the user: `FILE:LINE:COLUMN: what was found; what is allowed`. COLUMN is absent if each line is one op, and both
 * are absent if the message is about the whole file.
 */
export class HistoryFileError extends Error {
  override name = 'HistoryFileError';
  readonly file: string;
  /** 1-based. */
  readonly line: number | undefined;
  /** 1-based, in UTF-16 code units. */
  readonly column: number | undefined;
  constructor(
    file: string,
    line: number | undefined,
    message: string,
    options?: ErrorOptions & { readonly column?: number | undefined },
  ) {
    const place = [file, line, options?.column].filter((part) => part !== undefined).join(':');
    super(
      `${place}: ${escapeControlCharacters(message)}`,
      options?.cause === undefined ? undefined : { cause: options.cause },
    );
    this.file = file;
    this.line = line;
    this.column = options?.column;
  }
}

/** The message may quote the file, whose control characters must not break the line or control the terminal. */
function escapeControlCharacters(message: string): string {
  return message.replaceAll(
    /[\p{Cc}\u2028\u2029]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
