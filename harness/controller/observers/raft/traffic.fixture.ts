// Reads scripted connections between two nodes as a run reads its traffic.

import type { Json } from '../../../../checkers/json.ts';
import { checkRaft, type RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import type { RaftEvent, RaftMessage } from '../../../../checkers/raft/events.ts';
import { undisturbed } from '../../../../checkers/raft/rules/knowledge.ts';
import type { TrafficEvent } from '../../../core/traffic-tap.ts';
import type { RaftRole } from '../../../facts/raft-roles.ts';
import { NetworkSource } from './network-source.ts';

/** Node 1 or 2 opens it. The texts are Latin-1. */
export type Connection = readonly [from: number, request: string, response?: string];

export function post(from: number, path: string, request: Json, response: Json = {}): Connection {
  const framed = (body: Json): string => {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    return `\r\nContent-Length: ${text.length}\r\n\r\n${text}`;
  };
  return [from, `POST ${path} HTTP/1.1${framed(request)}`, `HTTP/1.1 200 OK${framed(response)}`];
}

export function line(from: number, json: Json): Connection {
  return [from, `${JSON.stringify(json)}\n`];
}

interface ReadTraffic {
  readonly events: readonly RaftEvent[];
  readonly sent: readonly RaftMessage[];
  readonly findings: RaftFindings;
}

export function readTraffic(connections: readonly Connection[], system: object = {}): ReadTraffic {
  const traffic = connections.flatMap(([from, ...texts], number) => [
    { kind: 'open', stream: 2 * number, from: `n${from}`, to: `n${3 - from}` },
    { kind: 'open', stream: 2 * number + 1, from: `n${3 - from}`, to: `n${from}` },
    ...texts.flatMap((text = '', side) => [
      { kind: 'send', stream: 2 * number + side, bytes: Buffer.from(text, 'latin1') },
      { kind: 'deliver', stream: 2 * number + side, size: text.length },
    ]),
  ]);
  const take = (): TrafficEvent[] => traffic.map((event, time) => ({ ...event, time }) as TrafficEvent);
  const role = { nodes: ['n1', 'n2'], system } as unknown as RaftRole;
  const source = new NetworkSource({ async start() {}, setLimit() {}, take }, [role], () => ({
    directories: [],
  }));
  source.read();
  const events = [...source.events(0)];
  const sent = events.flatMap((event) => (event.kind === 'send' ? event.message : []));
  return {
    events,
    sent,
    findings: checkRaft({ source: 'network', events }, { ...undisturbed, firstFaultAt: 0 }),
  };
}
