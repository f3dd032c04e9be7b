// Sends one request through undici's dispatcher. Errors have the form that Node's `fetch` gives them.

import type { Dispatcher } from 'undici';
import { ArrivingBody, FetchError, type ResponseHead } from './buffered-response.ts';
import type { PlainRequest } from './plain-request.ts';

interface Reply {
  readonly head: ResponseHead;
  readonly body: ArrivingBody;
}

/** Resolves when the head of the response has arrived. */
export function sendRequest(
  dispatcher: Dispatcher,
  { url, ...request }: PlainRequest,
  signal: AbortSignal | null | undefined,
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    let controller: Dispatcher.DispatchController | undefined;
    let hasHead = false;
    const body = new ArrivingBody(() => controller?.abort(new Error('the body was canceled')));
    const abort = (): void => {
      controller?.abort(signal?.reason);
      reject(signal?.reason);
    };
    signal?.addEventListener('abort', abort, { once: true });
    const handler: Dispatcher.DispatchHandler = {
      onRequestStart(started) {
        // When a connection breaks, undici may send the request again.
        if (controller !== undefined) return started.abort(new Error('a second attempt was refused'));
        controller = started;
        if (signal?.aborted) abort();
      },
      onResponseStart(_, status, headers, statusText = '') {
        // An interim response: the final one follows.
        if (status < 200) return;
        hasHead = true;
        resolve({ head: { status, statusText, headers }, body });
      },
      onResponseData: (_, bytes) => body.add(bytes),
      onResponseEnd() {
        signal?.removeEventListener('abort', abort);
        body.end();
      },
      onResponseError(_, cause) {
        signal?.removeEventListener('abort', abort);
        const error: unknown = signal?.aborted ? signal.reason : brokenConnection(cause, hasHead);
        body.end({ error });
        reject(error);
      },
    };
    dispatcher.dispatch({ ...request, origin: url.origin, path: url.pathname + url.search }, handler);
  });
}

function brokenConnection(cause: Error, hasHead: boolean): FetchError {
  // For the same reason as in `FetchError`: undici's lines are in Faultline's bundle.
  cause.stack = '';
  return new FetchError(hasHead ? 'terminated' : 'fetch failed', { cause });
}
