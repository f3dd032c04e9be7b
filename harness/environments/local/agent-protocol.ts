// The requests, replies and events between the controller and its agent, which always have the same
// version. The transport is in harness/core/process/request-channel.ts.

import type { Address, Link, LinkRule, NodeName, PortName, Signal } from '../../core/environment.ts';
import type { LinkAge } from '../../core/link-use.ts';
import type { ProcessIdentity } from '../../core/process/os-process.ts';
import type { AskOf as AskIn } from '../../core/process/request-channel.ts';
import type { TrafficEvent } from '../../core/traffic-tap.ts';
import type { PortRange } from './agent/free-ports.ts';

/** A rule that a proxy can apply to a stream. */
export type ProxyRule = Extract<LinkRule, { readonly kind: 'drop' | 'reset' | 'delay' | 'limit' }>;

/** The addresses of all ports. */
export interface ClusterAddresses {
  /** By node, by port name. */
  readonly direct: Readonly<Record<NodeName, Readonly<Record<PortName, Address>>>>;
  /** By the connecting node, the node that it connects to, and the port name. */
  readonly peers: Readonly<Record<NodeName, Readonly<Record<NodeName, Readonly<Record<PortName, Address>>>>>>;
}

/** The result of probing a link. Times are milliseconds since the probe was sent. */
export interface ProbeResult extends Link {
  /** The proxy accepted the connection. Otherwise silence proves nothing. */
  readonly connected: boolean;
  /** The node's echo server answered a connection that bypasses the link. Otherwise the probe itself does not work. */
  readonly control: boolean;
  /** When the probe arrived at `to`; null if it did not arrive before the timeout. */
  readonly arrivedMs: number | null;
  /** When the answer arrived at `from`. */
  readonly answeredMs: number | null;
  readonly reset: boolean;
  /** Duration of the probe. */
  readonly waitedMs: number;
}

/** Its time is on the machine's monotonic clock. */
export type RecordedEvent =
  | Exclude<TrafficEvent, { readonly bytes: Buffer }>
  | { readonly kind: 'send'; readonly time: number; readonly stream: number; readonly size: number };

interface ProcessSpec {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly workingDirectory: string;
}

/** The request and reply types for each kind of message. */
export interface AgentProtocol {
  up: {
    ask: {
      readonly nodes: readonly NodeName[];
      readonly ports: readonly PortName[];
      /** The run directory, absolute. */
      readonly directory: string;
      readonly owner: ProcessIdentity;
      /** Default: ports that the operating system does not use for outgoing connections. */
      readonly portRange?: PortRange;
      readonly seed: number;
    };
    reply: ClusterAddresses;
  };
  start: {
    ask: ProcessSpec & {
      readonly node: NodeName;
      readonly logFile: string;
      /** To mask in the log. */
      readonly secrets: readonly string[];
      readonly launcher: readonly string[];
    };
    reply: ProcessIdentity;
  };
  /** The reply has the command's exit status, empty on success, and all of its output. */
  run: { ask: ProcessSpec & { readonly timeoutMs: number }; reply: { output: string; status: string } };
  signal: {
    ask: { readonly node: NodeName; readonly signal: Signal; readonly timeoutMs: number };
    reply: null;
  };
  /** The reply lists the links that the system was using before the change. */
  'set-rules': {
    ask: { readonly rules: readonly (Link & { readonly rule: ProxyRule | null })[] };
    reply: Link[];
  };
  /** The reply has the links that the system has ever used. */
  'link-ages': { ask: object; reply: LinkAge[] };
  probe: {
    /** `payloadBytes`: what each probe sends; its answer is always short. */
    ask: { readonly links: readonly Link[]; readonly timeoutMs: number; readonly payloadBytes: number };
    reply: ProbeResult[];
  };
  /** Connections between two nodes that bypass their link. `address` is where each was accepted. */
  'find-direct-connections': { ask: object; reply: (Link & { readonly address: string })[] };
  /** Records the traffic until `maxBytes` are waiting to be taken. 0 ends the recording. */
  tap: { ask: { readonly maxBytes: number }; reply: null };
  /** `bytes` has the bytes of all `send` events, in base64. */
  'take-traffic': {
    ask: { readonly checksRoutes: boolean };
    reply: { events: RecordedEvent[]; bytes: string };
  };
  end: { ask: object; reply: { leftovers: string[] } };
}

export type AskOf<Kind extends keyof AgentProtocol> = AskIn<AgentProtocol, Kind>;
export type ReplyTo<Kind extends keyof AgentProtocol> = AgentProtocol[Kind]['reply'];

export interface ExitEvent {
  readonly event: 'exit';
  readonly node: NodeName;
  readonly pid: number;
  readonly code: number | null;
  readonly signal: string | null;
  /** The exit was caused by a signal from the harness. */
  readonly expected: boolean;
  readonly lastWords: string;
}
