/** The message of whatever was thrown, without its causes. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
