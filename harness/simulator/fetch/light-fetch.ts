// A lightweight `fetch` for simulated clients, where a test's duration depends only on CPU time. With Node's own, whose streams cost
// more than the request, a test of a small store takes about 1.3 times as much. This one passes plain HTTP requests straight to undici, and
// delegates all others.

import { Agent } from 'undici';
import { BufferedResponse } from './buffered-response.ts';
import { plainRequest } from './plain-request.ts';
import { sendRequest } from './send-request.ts';

/** Where `setGlobalDispatcher` of undici puts the settings of all requests. */
const dispatcher = Symbol.for('undici.globalDispatcher.1');
const redirections = [301, 302, 303, 307, 308];

export function lightFetch(nodeFetch: typeof fetch): typeof fetch {
  // Only the caller's signal limits the time.
  const agent = new Agent({ connectTimeout: 0, headersTimeout: 0, bodyTimeout: 0 });
  const defaultDispatcher: unknown = Reflect.get(globalThis, dispatcher);
  return async (input, init = {}) => {
    const hasSettings = Reflect.get(globalThis, dispatcher) !== defaultDispatcher;
    const request = hasSettings || init === null ? undefined : plainRequest(input, init);
    if (request === undefined) return nodeFetch(input, init);
    const { head, body } = await sendRequest(agent, request, init.signal);
    const location = redirections.includes(head.status) ? head.headers['location']?.toString() : undefined;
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
