// Tells which HTTP status a client's call received last, from `fetch` and from the package undici, without changing either.

import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';

interface Responses {
  lastStatus?: number;
}

const ofCall = new AsyncLocalStorage<Responses>();
/** A response arrives in the context of its socket, which an earlier call may have opened. */
const ofRequest = new WeakMap<object, Responses>();

subscribe('undici:request:create', (message) => {
  const responses = ofCall.getStore();
  if (responses !== undefined) ofRequest.set((message as { request: object }).request, responses);
});

subscribe('undici:request:headers', (message) => {
  const { request, response } = message as { request: object; response: { statusCode: number } };
  const responses = ofRequest.get(request);
  if (responses !== undefined) responses.lastStatus = response.statusCode;
});

/** For a `fetch` that does not use undici. */
export function noteHttpStatus(status: number): void {
  const responses = ofCall.getStore();
  if (responses !== undefined) responses.lastStatus = status;
}

/** Adds `httpStatus` to the outcome if the call received a response. */
export async function withHttpStatus<Outcome extends object>(
  call: () => Promise<Outcome>,
): Promise<Outcome & { readonly httpStatus?: number }> {
  const responses: Responses = {};
  const outcome = await ofCall.run(responses, call);
  return responses.lastStatus === undefined ? outcome : { ...outcome, httpStatus: responses.lastStatus };
}
