// The arguments of `fetch` as a request for undici, with the headers that Node.js adds. Pure.

export interface PlainRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array | null;
}

const options = new Set(['method', 'headers', 'body', 'signal']);
const methods = new Set(['GET', 'POST', 'PUT', 'PATCH', 'DELETE']);

/** They change how the connection is used, or which bodies may arrive. */
const specialHeader =
  /^(?:host|connection|keep-alive|upgrade|expect|range|if-.*|sec-.*|content-length|(?:transfer|accept)-encoding)$/;

const defaultHeaders = {
  accept: '*/*',
  'accept-language': '*',
  'sec-fetch-mode': 'cors',
  'user-agent': 'node',
  'accept-encoding': 'gzip, deflate',
};

/**
 * Returns undefined unless the request has an `http:` URL, a common method, headers as a plain object, and a string or byte
 * body.
 */
export function plainRequest(input: unknown, init: RequestInit): PlainRequest | undefined {
  const { method = 'GET', headers = {}, body = null } = init;
  const url = httpAddress(input);
  const hasPlainBody =
    body === null || (method !== 'GET' && (typeof body === 'string' || body instanceof Uint8Array));
  if (url === undefined || !hasPlainBody || !methods.has(method)) return undefined;
  if (!isObject(init) || !isObject(headers) || Object.keys(init).some((name) => !options.has(name)))
    return undefined;
  const given = new Set<string>();
  const sent: Record<string, string> = {};
  for (const [name, value] of Object.entries(headers)) {
    const lowerCase = name.toLowerCase();
    const isPlain = /^[\w-]+$/.test(name) && typeof value === 'string' && /^[ -~]*$/.test(value);
    if (!isPlain || given.has(lowerCase) || specialHeader.test(lowerCase)) return undefined;
    given.add(lowerCase);
    sent[name] = value.trim();
  }
  if (typeof body === 'string' && !given.has('content-type'))
    sent['content-type'] = 'text/plain;charset=UTF-8';
  for (const [name, value] of Object.entries(defaultHeaders)) if (!given.has(name)) sent[name] = value;
  // The caller may change its bytes before they are sent.
  return { url, method, headers: sent, body: body instanceof Uint8Array ? Buffer.from(body) : body };
}

function httpAddress(input: unknown): URL | undefined {
  if (typeof input !== 'string' && !(input instanceof URL)) return undefined;
  try {
    const url = new URL(input);
    const isPlain = url.protocol === 'http:' && url.username + url.password === '' && url.host[0] !== '[';
    return isPlain ? url : undefined;
  } catch {
    return undefined;
  }
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
