// Reads one HTTP/1.1 response from the bytes of a connection (RFC 9112), in whatever pieces they arrive. Pure.

export interface ResponseHead {
  readonly status: number;
  readonly statusText: string;
  /** Names in lower case. */
  readonly headers: readonly [name: string, value: string][];
}

export interface ResponseListener {
  head(head: ResponseHead): void;
  data(bytes: Buffer): void;
  /** `isReusable`: the connection can carry another request. */
  end(isReusable: boolean): void;
}

type Part = 'head' | 'body' | 'until-close' | 'chunk-size' | 'chunk' | 'chunk-end' | 'trailer' | 'done';

const statusLine = /^HTTP\/1\.([01]) ([1-5]\d\d)(?: (.*))?$/;

export function headerOf({ headers }: ResponseHead, name: string): string | undefined {
  return headers.find((header) => header[0] === name)?.[1];
}

export class ResponseParser {
  readonly #listener: ResponseListener;
  #part: Part = 'head';
  #unread: Buffer = Buffer.alloc(0);
  /** Bytes of the body or chunk. */
  #missing = 0;
  #keepsAlive = false;

  constructor(listener: ResponseListener) {
    this.#listener = listener;
  }

  /** Keeps `bytes`. Throws if they are not HTTP. */
  push(bytes: Buffer): void {
    this.#unread = this.#unread.length === 0 ? bytes : Buffer.concat([this.#unread, bytes]);
    while (this.#part !== 'done' && this.#unread.length > 0) if (!this.#readPart()) return;
  }

  /** The server has closed the connection. False: the response is incomplete. */
  close(): boolean {
    if (this.#part === 'until-close') this.#end(false);
    return this.#part === 'done';
  }

  /** False: more bytes are needed. */
  #readPart(): boolean {
    const part = this.#part;
    if (part === 'body' || part === 'chunk' || part === 'until-close') {
      const bytes = this.#unread.subarray(0, this.#missing);
      this.#unread = this.#unread.subarray(bytes.length);
      this.#missing -= bytes.length;
      this.#listener.data(bytes);
      if (this.#missing === 0 && part === 'body') this.#end();
      else if (this.#missing === 0) this.#part = 'chunk-end';
      return true;
    }
    const text = this.#takeUntil(part === 'head' ? '\r\n\r\n' : '\r\n');
    if (text === undefined) return false;
    if (part === 'head') this.#readHead(text);
    else if (part === 'chunk-size') {
      this.#missing = Number.parseInt(expect(/^([\da-f]+) *(?:;.*)?$/i, text)[1] ?? '', 16);
      this.#part = this.#missing === 0 ? 'trailer' : 'chunk';
    } else if (part === 'chunk-end') {
      expect(/^$/, text);
      this.#part = 'chunk-size';
    } else if (text === '') this.#end();
    return true;
  }

  #takeUntil(separator: string): string | undefined {
    const at = this.#unread.indexOf(separator);
    if (at === -1) return undefined;
    const text = this.#unread.toString('latin1', 0, at);
    this.#unread = this.#unread.subarray(at + separator.length);
    return text;
  }

  #readHead(text: string): void {
    const [first = '', ...lines] = text.split('\r\n');
    const [, minorVersion, code, statusText = ''] = expect(statusLine, first);
    const status = Number(code);
    // An interim response: the final one follows.
    if (status < 200) return;
    const headers = lines.map((line): [string, string] => {
      const [, name = '', value = ''] = expect(/^([^\s:]+):(.*)$/, line);
      return [name.toLowerCase(), value.trim()];
    });
    const head = { status, statusText, headers };
    const connection = headerOf(head, 'connection') ?? '';
    this.#keepsAlive = minorVersion === '1' ? !/close/i.test(connection) : /keep-alive/i.test(connection);
    const hasBody = status !== 204 && status !== 304;
    const length = hasBody ? headerOf(head, 'content-length') : '0';
    this.#missing = length === undefined ? Infinity : Number(expect(/^\d+$/, length)[0]);
    if (hasBody && /chunked/i.test(headerOf(head, 'transfer-encoding') ?? '')) this.#part = 'chunk-size';
    else this.#part = length === undefined ? 'until-close' : 'body';
    this.#listener.head(head);
    if (this.#part === 'body' && this.#missing === 0) this.#end();
  }

  #end(isReusable = this.#keepsAlive && this.#unread.length === 0): void {
    this.#part = 'done';
    this.#listener.end(isReusable);
  }
}

function expect(pattern: RegExp, text: string): RegExpExecArray {
  const match = pattern.exec(text);
  if (match === null) throw new Error(`the response is not HTTP/1.1: ${JSON.stringify(text.slice(0, 80))}`);
  return match;
}
