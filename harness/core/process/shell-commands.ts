// Tracks the commands that a shell script on a node runs for the controller. The script replies to each with `out ID TEXT`
// lines, followed by `done ID STATUS`.

import type { EnvironmentError } from '../errors.ts';
import type { ShellResult } from './shell.ts';

interface PendingCommand {
  stdout: string;
  finish(result: ShellResult): void;
  fail(reason: string): void;
}

export class ShellCommands {
  readonly #error: (reason: string) => EnvironmentError;
  readonly #running = new Map<number, PendingCommand>();
  #lastId = 0;
  #endReason: string | undefined;

  constructor(error: (reason: string) => EnvironmentError) {
    this.#error = error;
  }

  /** `send` passes the command to the script under the given ID. Throws EnvironmentError. */
  run(send: (id: number) => void, timeoutMs: number): Promise<ShellResult> {
    const id = ++this.#lastId;
    let timer: NodeJS.Timeout | undefined;
    return new Promise<ShellResult>((finish, reject) => {
      const fail = (reason: string) => reject(this.#error(reason));
      if (this.#endReason !== undefined) return fail(this.#endReason);
      timer = setTimeout(() => fail(`a command timed out after ${timeoutMs / 1000} s`), timeoutMs);
      this.#running.set(id, { stdout: '', finish, fail });
      send(id);
    }).finally(() => {
      clearTimeout(timer);
      this.#running.delete(id);
    });
  }

  /** Returns false if the line is not a reply to a command. */
  receive(line: string): boolean {
    const [, kind, id, text = ''] = /^(out|done) (\d+) (.*)$/.exec(line) ?? [];
    const running = this.#running.get(Number(id));
    if (kind === 'out' && running !== undefined) running.stdout += `${text}\n`;
    if (kind === 'done') running?.finish({ stdout: running.stdout, status: Number(text) });
    return kind !== undefined;
  }

  /** Fails all pending and future commands. */
  end(reason: string): void {
    this.#endReason ??= reason;
    for (const running of this.#running.values()) running.fail(reason);
  }
}
