export interface ShellResult {
  readonly stdout: string;
  readonly status: number;
}

/** Runs commands in a node's machine. */
export interface Shell {
  /**
   * Runs a POSIX shell script as the node's user. Several may run at once. Throws EnvironmentError if it does not end within `timeoutMs`, or if
   * the machine is gone.
   */
  run(script: string, timeoutMs?: number): Promise<ShellResult>;
}

export function quoted(word: string): string {
  return `'${word.replaceAll("'", `'\\''`)}'`;
}
