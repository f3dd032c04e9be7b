// Tells which HTTP status a client's call received last, from `fetch` and from the package undici, without changing either.

import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';

interface Responses {
  lastStatus?: number | undefined;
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

/** Outcomes are public, and programs compare them whole, so the status is kept beside them. */
const ofOutcome = new WeakMap<object, number>();

/** Remembers the last status that the call received. A call within another one, such as its try at another node, replaces that one's. */
export async function withHttpStatus<Outcome extends object>(call: () => Promise<Outcome>): Promise<Outcome> {
  const outer = ofCall.getStore();
  const responses: Responses = {};
  const outcome = await ofCall.run(responses, call);
  if (responses.lastStatus !== undefined) ofOutcome.set(outcome, responses.lastStatus);
  if (outer !== undefined) outer.lastStatus = responses.lastStatus;
  return outcome;
}

export function httpStatusBehind(outcome: object): number | undefined {
  return ofOutcome.get(outcome);
}

/** For an outcome that takes the place of another. Returns `to`. */
export function copyHttpStatus<Outcome extends object>(from: object, to: Outcome): Outcome {
  const status = ofOutcome.get(from);
  if (status !== undefined) ofOutcome.set(to, status);
  return to;
}
