// How the controller's clients reach nodes by HTTP. Over sockets, unless the environment has a network of its own.

import type { Address } from './environment.ts';

export interface HttpRequest {
  readonly method: 'GET' | 'PUT' | 'POST';
  readonly path: string;
  /** JSON. */
  readonly body?: string;
}

export type HttpResult =
  | { readonly kind: 'replied'; readonly status: number; readonly body: string }
  /** `wasSent`: at least a part of the request may have reached the node. */
  | { readonly kind: 'broken'; readonly wasSent: boolean; readonly error: Error };

export interface HttpTransport {
  /** Rejects when no connection can be made: nothing has been sent then. */
  open(endpoint: Address, signal: AbortSignal): Promise<HttpChannel>;
}

/** To one node: one request at a time, and one attempt each. */
export interface HttpChannel {
  /**
   * Resolves when the exchange is over; on abort the connection is destroyed, so a late reply is dropped. After a
   * connection broke, the next attempt makes a new one.
   */
  attempt(request: HttpRequest, signal: AbortSignal): Promise<HttpResult>;
  close(): Promise<void>;
}
