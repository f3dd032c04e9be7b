// The requests of the controller to a node's network helper, and the replies. Their transport: harness/core/process/request-channel.ts. The
// helper exits when its standard input ends.

import type { LinkRule } from '../../core/environment.ts';
import type { AskOf as AskIn } from '../../core/process/request-channel.ts';
import type { OwnAddresses } from '../firewall/own-namespace.ts';

/**
 * The port for probes between helpers, UDP and TCP, on all addresses of the node. It is below the range of outgoing connections. No rule
 * mentions it, so probes are treated like the node's own packets.
 */
export const probePort = 24_242;

/** The upstream DNS server of a node without egress. Its helper answers there that no name exists. */
export const emptyResolverAddress = '127.0.0.12';

/** Applied at the receiver, by its firewall. */
export type InboundRule = Extract<LinkRule, { readonly kind: 'drop' | 'reset' | 'loss' }>;

/** Applied at the sender, by the queue of its interface. */
export type OutboundRule = Exclude<LinkRule, InboundRule>;

/** All rules of a node. Rules that are not listed are removed. */
export interface Rules {
  /** `fromAddresses`: all addresses of the sender, in both families, including link-local ones. */
  readonly inbound: readonly (From & { readonly rule: InboundRule })[];
  readonly outbound: readonly {
    readonly name: string;
    readonly toAddresses: readonly string[];
    readonly rule: OutboundRule;
  }[];
  /** Packets from all other addresses are dropped. */
  readonly clientsCut: { readonly name: string; readonly nodeAddresses: readonly string[] } | null;
  /** Senders whose packets are counted before they may be dropped; probe packets are counted separately. */
  readonly counted: readonly From[];
}

interface From {
  readonly name: string;
  readonly fromAddresses: readonly string[];
}

/** The path of `faultline-clock` in containers whose clock is skewed, and in their helpers. */
export const clockBinaryInContainer = '/.faultline/faultline-clock';

export const noRules: Rules = { inbound: [], outbound: [], clientsCut: null, counted: [] };

/** A CPU quota in microseconds per period; -1 means no limit. */
export interface CpuQuota {
  readonly quotaUs: number;
  readonly periodUs: number;
}

export interface ContainerFacts {
  /** The full id. */
  readonly id: string;
  /** Its first process, in the host's process table. */
  readonly pid: number;
  /** Its own limit, if it has one. */
  readonly quota?: CpuQuota;
}

export interface Hello {
  /** All of the node's addresses except loopback, including link-local ones. */
  readonly addresses: readonly string[];
  /** For each ability the reason why it is missing; null if it works. */
  readonly lacks: Readonly<Record<HelperAbility, string | null>>;
}

export type HelperAbility = LinkRule['kind'] | 'cut-clients';

interface ProbeTarget {
  readonly address: string;
  /** Letters and digits only, since it is a word of the probe's packets. */
  readonly nonce: string;
}

/** A token that arrived: its number, its latency in milliseconds, and its size in bytes. */
export type Arrival = readonly [number: number, ms: number, bytes: number];

export interface Received {
  /** The helper received a token from itself. Otherwise silence proves nothing. */
  readonly control: boolean;
  /** How long the helper waited. */
  readonly waitedMs: number;
  /** By nonce. Nonces without tokens are missing. */
  readonly arrivals: Readonly<Record<string, readonly Arrival[]>>;
}

export interface Connecting {
  readonly outcome: 'answered' | 'silent' | 'reset' | 'refused' | 'failed';
  /** Time until the outcome. */
  readonly ms: number;
  /** The error code, if there is one. */
  readonly code?: string;
}

/** The request and reply types for each kind of message. */
export interface HelperProtocol {
  hello: {
    ask: {
      /** The node's addresses. A helper that does not have them is in another network and refuses to work. */
      readonly addresses: OwnAddresses;
      /** A container that the helper has joined. Its processes are visible, and an earlier helper may have left rules in its network. */
      readonly container?: ContainerFacts;
    };
    reply: Hello;
  };
  /** From now on, the node can open connections only to these addresses. */
  'block-egress': { ask: { readonly peers: readonly string[] }; reply: null };
  /** Whether the node has tried to connect to another address, or to look up an outside name. */
  'was-blocked': { ask: object; reply: boolean };
  /** From now on, these ports of the node's localhost lead to other nodes, and its `own` ports lead from outside to its localhost. */
  'route-localhost': {
    ask: {
      readonly own: readonly number[];
      readonly others: readonly { readonly port: number; readonly address: string }[];
    };
    reply: null;
  };
  /** From now on, the helper filters the node's DNS answers. `hidden` has the addresses to which some names never lead. */
  'filter-names': {
    ask: { readonly hidden: readonly Readonly<Record<'names' | 'addresses', readonly string[]>>[] };
    reply: null;
  };
  /** All the addresses that the filter leaves out. */
  'hide-addresses': { ask: { readonly addresses: readonly string[] }; reply: null };
  /** The states of the joined container's processes: a letter for each, as in the process table. */
  processes: { ask: object; reply: { readonly states: string } };
  /** A name or a number, as the engine has it. */
  signal: { ask: { readonly signal: string }; reply: null };
  /** null: the container's own limit. */
  'limit-cpu': { ask: { readonly quotaUs: number | null }; reply: CpuQuota };
  /** A command for the tracer of the joined container's clock, and its reply. */
  clock: { ask: { readonly command: string }; reply: string };
  'set-rules': { ask: Rules; reply: null };
  /** The longest that a packet waits in the node's traffic queues, at their nominal speed. */
  'max-queue-ms': { ask: object; reply: number };
  /** The packets that each named rule has matched since it was applied. Traffic queues are not counted. */
  counters: { ask: object; reply: Readonly<Record<string, number>> };
  'probe-send': {
    ask: {
      readonly targets: readonly ProbeTarget[];
      /** Tokens for each target. */
      readonly count: number;
      /** Size of a token's packet, without headers. */
      readonly bytes: number;
      /** Pause between two batches of twenty packets. */
      readonly spacingMs: number;
    };
    /** The reason for each token that could not be sent, by nonce. */
    reply: { readonly errors: Readonly<Record<string, string>> };
  };
  'probe-received': {
    ask: {
      /** The reply is sent as soon as this many tokens have arrived for each nonce. */
      readonly expected: readonly { readonly nonce: string; readonly count: number }[];
      readonly waitMs: number;
    };
    reply: Received;
  };
  'probe-connect': {
    ask: { readonly targets: readonly ProbeTarget[]; readonly waitMs: number };
    /** By nonce. */
    reply: { readonly connections: Readonly<Record<string, Connecting>> };
  };
  /** The remote addresses of the open connections to this port of the node that have sent it no data. */
  'silent-connections': { ask: { readonly port: number }; reply: readonly string[] };
  /** Removes all rules. The helper then keeps running after the controller exits. */
  keep: { ask: object; reply: null };
}

export type Ask = AskOf<keyof HelperProtocol>;
export type AskOf<Kind extends keyof HelperProtocol> = AskIn<HelperProtocol, Kind>;
