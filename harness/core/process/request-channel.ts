// A request-reply channel to another process, using JSON lines on its stdin and stdout.

import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import * as v from 'valibot';
import { errorMessage } from '../../../checkers/error-message.ts';
import { parseJson } from '../../../checkers/json.ts';
import { EnvironmentError } from '../errors.ts';

const replySchema = v.union([
  v.object({ id: v.number(), result: v.unknown() }),
  v.object({ id: v.number(), error: v.object({ message: v.string(), node: v.exactOptional(v.string()) }) }),
]);

/** The request and reply types for each kind of message. Both processes must be the same version. */
export type Protocol<All> = Readonly<Record<keyof All, { readonly ask: object; readonly reply: unknown }>>;

export type AskOf<All extends Protocol<All>, Kind extends keyof All> = {
  [One in Kind]: { readonly kind: One } & All[One]['ask'];
}[Kind];

/** A message as one line. U+2028 and U+2029 are legal in JSON, but `readline` ends a line there. */
export function jsonLine(message: object): string {
  const json = JSON.stringify(message).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');
  return `${json}\n`;
}

/** The server side: handles one request line, and returns the reply line. */
export async function replyTo(line: string, handle: (ask: never) => Promise<unknown>): Promise<string> {
  const { id, ask } = JSON.parse(line) as { readonly id: number; readonly ask: never };
  try {
    return jsonLine({ id, result: (await handle(ask)) ?? null });
  } catch (error) {
    const message = errorMessage(error);
    // JSON.stringify omits `node` if it is undefined.
    return jsonLine({
      id,
      error: { message, node: error instanceof EnvironmentError ? error.node : undefined },
    });
  }
}

interface RequestChannelOptions {
  readonly stdin: Writable;
  readonly stdout: Readable;
  /** The process's name, for errors, and its node if it belongs to one. */
  readonly name: string;
  readonly node?: string;
  /** Prepended to errors that the other process returns. */
  readonly errorPrefix?: string;
  /** Receives messages that are not replies. Returns false if the message is unknown. */
  readonly onEvent?: (message: unknown) => boolean;
  /** Called once when the process can no longer be used, before the open requests are rejected. */
  readonly onLost: (error: EnvironmentError) => void;
}

/** The time allowed for a reply, in addition to the time that the request itself takes. */
const replyTimeoutMs = 10_000;

export class RequestChannel<All extends Protocol<All>> {
  readonly #options: RequestChannelOptions;
  readonly #open = new Map<number, { resolve(result: unknown): void; reject(error: Error): void }>();
  #lastId = 0;
  #lost: EnvironmentError | undefined;

  constructor(options: RequestChannelOptions) {
    this.#options = options;
    // A failed write means that the process has exited, which `lose` reports.
    options.stdin.on('error', () => undefined);
    const lines = createInterface({ input: options.stdout });
    lines.on('error', () => undefined);
    lines.on('line', (line) => this.#receive(line));
  }

  get lost(): EnvironmentError | undefined {
    return this.#lost;
  }

  get hasOpenRequests(): boolean {
    return this.#open.size > 0;
  }

  /** `extraMs` is the time that the request itself may take. Throws EnvironmentError. */
  async ask<Kind extends keyof All & string>(
    ask: AskOf<All, Kind>,
    extraMs = 0,
  ): Promise<All[Kind]['reply']> {
    if (this.#lost !== undefined) throw this.#lost;
    const id = ++this.#lastId;
    const timeoutMs = replyTimeoutMs + extraMs;
    let timer: NodeJS.Timeout | undefined;
    try {
      return await new Promise<All[Kind]['reply']>((resolve, reject) => {
        this.#open.set(id, { resolve, reject });
        timer = setTimeout(
          () => reject(this.#error(`did not answer "${ask.kind}" in ${timeoutMs} ms`)),
          timeoutMs,
        );
        this.#options.stdin.write(jsonLine({ id, ask }));
      });
    } finally {
      clearTimeout(timer);
      this.#open.delete(id);
    }
  }

  /**
   * Rejects all open and future requests. In the error message, `reason` follows the process's
   * name.
   */
  lose(reason: string): void {
    if (this.#lost !== undefined) return;
    this.#lost = this.#error(reason);
    this.#options.onLost(this.#lost);
    for (const request of this.#open.values()) request.reject(this.#lost);
  }

  #receive(line: string): void {
    const message = parseJson(line);
    const reply = v.safeParse(replySchema, message);
    if (!reply.success) {
      if (this.#options.onEvent?.(message) !== true)
        this.lose(`sent an invalid message: ${line.slice(0, 200)}`);
      return;
    }
    const request = this.#open.get(reply.output.id);
    if ('result' in reply.output) {
      request?.resolve(reply.output.result);
    } else {
      const { message: text, node = this.#options.node } = reply.output.error;
      request?.reject(new EnvironmentError(`${this.#options.errorPrefix ?? ''}${text}`, { node }));
    }
  }

  #error(reason: string): EnvironmentError {
    const { name, node } = this.#options;
    return new EnvironmentError(`${name} ${reason}`, { node });
  }
}
