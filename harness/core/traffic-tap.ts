// A copy of the bytes between the nodes of a run, in the environments that can see them.
//
// Whatever is concluded from it rests on these guarantees:
//
// - No `send` comes earlier than the node wrote its bytes, and no `deliver` later than the node could read them. Bytes that are
//   delivered may still never be read.
// - Bytes are sent before they are delivered.
// - A `start` comes after the node's last process has exited, and before its next one runs.
// - Nothing is missing up to a `gap`, and nothing follows one.

import type { NodeName } from '../api/node.ts';

/**
 * Times are on the environment's clock, in nanoseconds, and never decrease. A stream is one direction of a TCP connection. The
 * connection n has the streams 2n, from the node that opened it, and 2n + 1. No number is used twice.
 */
export type TrafficEvent =
  /** Precedes the stream's other events. The stream belongs to the process that `from` runs at that moment. */
  | {
      readonly kind: 'open';
      readonly stream: number;
      readonly from: NodeName;
      readonly to: NodeName;
      /** The port that accepted the connection. */
      readonly port: number;
    }
  | { readonly kind: 'send'; readonly time: number; readonly stream: number; readonly bytes: Buffer }
  /** The next `size` bytes of the stream have arrived. */
  | { readonly kind: 'deliver'; readonly time: number; readonly stream: number; readonly size: number }
  /** The stream has no further events. */
  | { readonly kind: 'close'; readonly stream: number }
  | {
      readonly kind: 'send-datagram';
      readonly time: number;
      readonly datagram: number;
      readonly from: NodeName;
      readonly to: NodeName;
      /** The receiver's port, if the network has ports. */
      readonly port?: number;
      readonly bytes: Buffer;
    }
  | { readonly kind: 'deliver-datagram'; readonly time: number; readonly datagram: number }
  | { readonly kind: 'start'; readonly time: number; readonly node: NodeName }
  /** `reason` is a clause for users, such as "the capture on n2 lost packets". A retroactive gap voids all that came before it. */
  | { readonly kind: 'gap'; readonly reason: string; readonly isRetroactive?: true };

export interface TrafficTap {
  /** Faultline carries the traffic itself, so the tap is cheap, and `take` returns everything up to the present. */
  readonly isImmediate?: true;
  /**
   * Must be called before any node starts; until then the tap costs nothing. It never rejects: a tap that cannot record has a `gap` as
   * its first event. So has one in which more than `maxBytes` are waiting to be taken, as its last.
   */
  start(maxBytes: number): Promise<void>;
  /** Changes `maxBytes`. 0 ends the recording. */
  setLimit(maxBytes: number): void;
  /** Calls the listener, at the latest, when a few megabytes are waiting. There can be only one. */
  onBacklog?(listener: () => void): void;
  /** The events since the last call, in order. The latest may be left for a later call. */
  take(): readonly TrafficEvent[];
  /** Waits until `take` would return everything up to this call, or a gap. It never rejects. */
  flush?(): Promise<void>;
}

export const overflow = { kind: 'gap', reason: 'the nodes sent more than could be read' } as const;
