// Runs a client written in any language, as a process that reads one line of JSON per call and replies with one line.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import * as v from 'valibot';
import { parseJson } from '../../../checkers/json.ts';
import { errorLine } from '../../../harness/core/crash-logs/process-log.ts';
import { jsonLine } from '../../../harness/core/process/request-channel.ts';
import { addInheritedSecrets } from '../../../harness/core/secrets/known-secrets.ts';
import type { StoreCall } from '../adapter.ts';
import { RefusedError, ResultError } from './call-results.ts';

const answerShape = v.variant('type', [
  v.object({ type: v.literal('ok'), value: v.optional(v.unknown()), node: v.nullish(v.string()) }),
  v.object({
    type: v.literal('fail'),
    error: v.optional(v.string(), 'refused'),
    leader: v.optional(v.string()),
  }),
  v.object({ type: v.literal('info'), error: v.optional(v.string(), 'unknown') }),
]);

const stderrBytes = 4_000;

/** A process that has returned only `info` for this long may have a broken connection, so it is replaced. */
export const maxUnknownMs = 1_000;

/** Output of a client that exited because the cluster was not ready yet. Any other exit before the first reply is a bug. */
const isNotReady =
  /refused|reset by|time[ds]?.?out|deadline|connection|can(?:no|')t connect|unavailable|unreachable|no\w*available|leader|loading|starting up|not ready|(?:cluster|master|link).{0,12}down/i;

/** A bug in a client process, or in its command line. */
export class ClientProcessError extends ResultError {}

export class ClientProcess {
  readonly argv: readonly string[];
  /** The node named in the last `ok` reply. */
  answeredBy: string | undefined;
  /** The time from the start of the process to its first answer. */
  firstAnswerMs: number | undefined;
  readonly #name: string;
  readonly #startedAt = performance.now();
  readonly #maxStartupMs: number;
  readonly #child: ChildProcessWithoutNullStreams;
  #stderr = '';
  /** When the current streak of `info` replies began. */
  #unknownSince: number | undefined;
  #end: Error | undefined;
  #waiting: { resolve(line: string): void; reject(error: Error): void } | undefined;

  /** `maxStartupMs`: after this time, a process that has not answered counts as started. `executable` runs in place of `argv[0]`. */
  constructor(argv: readonly string[], maxStartupMs = 0, executable?: string) {
    const [file = '', ...args] = argv;
    this.argv = argv;
    this.#maxStartupMs = maxStartupMs;
    this.#name = [file, ...args.slice(0, 1)].join(' ');
    addInheritedSecrets();
    this.#child = spawn(executable ?? file, args, { stdio: 'pipe' });
    const { stdin, stdout, stderr } = this.#child;
    stdin.on('error', () => undefined);
    stderr.on('data', (chunk: Buffer) => {
      this.#stderr = (this.#stderr + chunk.toString('utf8')).slice(-stderrBytes);
    });
    createInterface({ input: stdout }).on('line', (line) => {
      this.firstAnswerMs ??= performance.now() - this.#startedAt;
      this.#waiting?.resolve(line);
      this.#waiting = undefined;
    });
    this.#child.on('error', ({ message }) =>
      this.#ended(new ClientProcessError(`cannot start ${file}: ${message}`)),
    );
    this.#child.on('close', (code, signal) => {
      const cause = errorLine(this.#stderr);
      const how = signal ?? `code ${code}`;
      const text = `${this.#name} exited with ${how}${cause === '' ? '' : `: ${cause}`}`;
      const isUserBug = this.firstAnswerMs === undefined && !isNotReady.test(this.#stderr);
      this.#ended(isUserBug ? new ClientProcessError(text) : new Error(text));
    });
  }

  async ask(call: StoreCall & { readonly object: string }): Promise<unknown> {
    const line = await new Promise<string>((resolve, reject) => {
      if (this.#end !== undefined) return reject(this.#end);
      this.#waiting = { resolve, reject };
      this.#child.stdin.write(jsonLine(call));
    });
    const answer = v.safeParse(answerShape, parseJson(line));
    if (!answer.success) {
      const userError = new ClientProcessError(
        `${this.#name} replied to ${call.f} with ${line.slice(0, 200)}; expected a line such as {"type":"ok","value":1}`,
      );
      this.#ended(userError);
      throw userError;
    }
    const { output } = answer;
    this.#unknownSince = output.type === 'info' ? (this.#unknownSince ?? performance.now()) : undefined;
    this.answeredBy = output.type === 'ok' ? (output.node ?? undefined) : undefined;
    if (output.type === 'ok') return call.f === 'cas' ? output.value !== false : output.value;
    if (output.type === 'fail') {
      const { error, leader } = output;
      throw Object.assign(new RefusedError(error), { definite: true, leader });
    }
    throw new Error(output.error);
  }

  /** Whether the process is healthy, apart from a short streak of unknown outcomes. */
  get isReusable(): boolean {
    const since = this.#unknownSince;
    const isRecent = since !== undefined && performance.now() - since < maxUnknownMs;
    return isRecent && this.isFree;
  }

  /** Whether the process is running, and has started but not answered its last call. */
  get isLate(): boolean {
    return this.#waiting !== undefined && this.#end === undefined && this.firstAnswerMs !== undefined;
  }

  /** Whether the process is running and has no call in progress. */
  get isFree(): boolean {
    return this.#waiting === undefined && this.#end === undefined;
  }

  /** The time that the process has spent starting so far. */
  get startupMs(): number {
    return Math.min(this.firstAnswerMs ?? performance.now() - this.#startedAt, this.#maxStartupMs);
  }

  /** The time since its first answer. */
  get servingMs(): number {
    return this.firstAnswerMs === undefined ? 0 : performance.now() - this.#startedAt - this.firstAnswerMs;
  }

  close(): void {
    this.#child.kill('SIGKILL');
  }

  #ended(error: Error): void {
    this.#end ??= error;
    this.#waiting?.reject(this.#end);
    this.#waiting = undefined;
  }
}
