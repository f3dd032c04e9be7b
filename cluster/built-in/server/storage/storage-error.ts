// Errors of a node's storage. Both stop the node, because it may have lost data that it must remember.

/** The disk failed or its contents are invalid. The message is one line that names the file. */
export class StorageError extends Error {
  override name = 'StorageError';
}

/** Damage that an interrupted write cannot explain. The caller adds the name of the file (StorageError). */
export class Damage extends Error {
  override name = 'Damage';
  /** In bytes from the start of the file. */
  readonly offset: number;

  constructor(offset: number, what: string, options?: ErrorOptions) {
    super(`damaged at byte ${offset}: ${what}`, options);
    this.offset = offset;
  }
}

/** Adds the name of the file to an error. */
export function storageError(path: string, error: unknown): StorageError {
  if (error instanceof StorageError) return error;
  return new StorageError(`${path}: ${error instanceof Error ? error.message : String(error)}`, {
    cause: error,
  });
}
