// A lightweight `fetch` for simulated clients, where a test's duration depends only on CPU time. Node's implementation
// accounts for a third of that for a small store. This one handles plain HTTP requests, and delegates all others.

import { noteHttpStatus } from '../../core/http-responses.ts';
import { BufferedResponse } from './buffered-response.ts';
import { ConnectionPool } from './connection-pool.ts';
import { plainRequest } from './plain-request.ts';
import { headerOf } from './response-parser.ts';

/** Where `setGlobalDispatcher` of undici puts the settings of all requests. */
const dispatcher = Symbol.for('undici.globalDispatcher.1');
const redirections = [301, 302, 303, 307, 308];

export function lightFetch(nodeFetch: typeof fetch): typeof fetch {
  const pool = new ConnectionPool();
  const defaultDispatcher: unknown = Reflect.get(globalThis, dispatcher);
  return async (input, init = {}) => {
    const hasSettings = Reflect.get(globalThis, dispatcher) !== defaultDispatcher;
    const request = hasSettings || init === null ? undefined : plainRequest(input, init);
    if (request === undefined) return nodeFetch(input, init);
    const { head, body } = await pool.send(request, init.signal);
    noteHttpStatus(head.status);
    const location = redirections.includes(head.status) ? headerOf(head, 'location') : undefined;
    const { url } = request;
    if (location === undefined) return new BufferedResponse(url.href.split('#')[0] ?? '', head, body);
    body.cancel();
    const next = new URL(location, url);
    const response = await nodeFetch(next, redirected(init, head.status, next.origin === url.origin));
    return Object.defineProperty(response, 'redirected', { value: true });
  };
}

/** The request that follows a redirection, by the Fetch standard. */
function redirected(init: RequestInit, status: number, isSameOrigin: boolean): RequestInit {
  const headers = new Headers(init.headers);
  if (!isSameOrigin)
    for (const name of ['authorization', 'proxy-authorization', 'cookie']) headers.delete(name);
  const becomesGet = status === 303 || (status < 303 && init.method === 'POST');
  if (!becomesGet) return { ...init, headers };
  for (const name of ['type', 'encoding', 'language', 'location']) headers.delete(`content-${name}`);
  return { ...init, headers, method: 'GET', body: null };
}
