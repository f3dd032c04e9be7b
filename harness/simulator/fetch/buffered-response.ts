// A `Response` that keeps its body in a list of buffers. A stream, which costs more than the rest of a request, is made only on demand.

export interface ResponseHead {
  readonly status: number;
  readonly statusText: string;
  /** By name in lower case. */
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
}

const decoder = new TextDecoder();

/** Without a stack, as a failure inside Node.js has no line of Faultline, which would be blamed for it. */
export class FetchError extends TypeError {
  override stack = '';
}

/** The bytes of a response as they arrive. It has one reader. */
export class ArrivingBody {
  readonly #chunks: Buffer[] = [];
  #outcome: { readonly error?: unknown } | undefined;
  #wake: (() => void) | undefined;
  /** Closes the connection, unless the body has ended. */
  readonly cancel: () => void;

  constructor(cancel: () => void) {
    this.cancel = cancel;
  }

  add(bytes: Buffer): void {
    this.#chunks.push(bytes);
    this.#wake?.();
  }

  end(outcome: { readonly error?: unknown } = {}): void {
    this.#outcome = outcome;
    this.#wake?.();
  }

  /** Undefined at the end. */
  async next(): Promise<Buffer | undefined> {
    while (this.#chunks.length === 0 && this.#outcome === undefined) await this.#change();
    this.#throwIfBroken();
    return this.#chunks.shift();
  }

  async all(): Promise<Buffer> {
    while (this.#outcome === undefined) await this.#change();
    this.#throwIfBroken();
    return Buffer.concat(this.#chunks);
  }

  #throwIfBroken(): void {
    if (this.#outcome !== undefined && 'error' in this.#outcome) throw this.#outcome.error;
  }

  #change(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }
}

export class BufferedResponse {
  readonly type = 'basic';
  readonly redirected = false;
  readonly url: string;
  readonly status: number;
  readonly statusText: string;
  readonly ok: boolean;
  readonly #head: ResponseHead;
  readonly #body: ArrivingBody;
  #isRead = false;
  #headers: Headers | undefined;
  #streamed: Response | undefined;

  constructor(url: string, head: ResponseHead, body: ArrivingBody) {
    this.url = url;
    this.status = head.status;
    this.statusText = head.statusText;
    this.ok = head.status < 300;
    this.#head = head;
    this.#body = body;
  }

  get headers(): Headers {
    this.#headers ??= new Headers(
      Object.entries(this.#head.headers).flatMap(([name, values = []]) =>
        [values].flat().map((value): [string, string] => [name, value]),
      ),
    );
    return this.#headers;
  }

  get bodyUsed(): boolean {
    return this.#isRead || this.#streamed?.bodyUsed === true;
  }

  get body(): Response['body'] {
    return this.#asStreamed().body;
  }

  async text(): Promise<string> {
    return decoder.decode(await this.#read());
  }

  textStream(): ReadableStream<string> {
    return this.#asStreamed().textStream();
  }

  async json(): Promise<unknown> {
    return JSON.parse(decoder.decode(await this.#read()));
  }

  async bytes(): Promise<Uint8Array> {
    return new Uint8Array(await this.#read());
  }

  async arrayBuffer(): Promise<ArrayBuffer> {
    return new Uint8Array(await this.#read()).buffer;
  }

  blob(): Promise<Blob> {
    return this.#asStreamed().blob();
  }

  formData(): Promise<FormData> {
    return this.#asStreamed().formData();
  }

  clone(): Response {
    return Object.defineProperty(this.#asStreamed().clone(), 'url', { value: this.url });
  }

  #read(): Promise<Uint8Array> {
    if (this.bodyUsed) throw new FetchError('Body is unusable: Body has already been read');
    if (this.#streamed !== undefined || this.#compression() !== undefined)
      return this.#asStreamed()
        .arrayBuffer()
        .then((bytes) => new Uint8Array(bytes));
    this.#isRead = true;
    return this.#body.all();
  }

  #compression(): 'gzip' | 'deflate' | undefined {
    const coding = this.#head.headers['content-encoding']?.toString().toLowerCase();
    return coding === 'gzip' || coding === 'deflate' ? coding : undefined;
  }

  #asStreamed(): Response {
    if (this.#streamed !== undefined) return this.#streamed;
    const body = this.#body;
    const received = new ReadableStream<Uint8Array<ArrayBuffer>>({
      async pull(controller) {
        const bytes = await body.next();
        if (bytes === undefined) controller.close();
        else controller.enqueue(new Uint8Array(bytes));
      },
      cancel: body.cancel,
    });
    const compression = this.#compression();
    const { status, statusText, headers } = this;
    const stream = compression ? received.pipeThrough(new DecompressionStream(compression)) : received;
    this.#streamed = new Response([204, 205, 304].includes(status) ? null : stream, {
      status,
      statusText,
      headers,
    });
    // A body that was read is locked.
    if (this.#isRead) this.#streamed.body?.getReader();
    return this.#streamed;
  }
}

// For `instanceof`. A subclass would build a second response each time.
Object.setPrototypeOf(BufferedResponse.prototype, Response.prototype);
