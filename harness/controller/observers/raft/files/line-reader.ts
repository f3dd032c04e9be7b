// Turns the lines of one node's message files into events.

import { isJsonObject, type Json, parseJson } from '../../../../../checkers/json.ts';
import type { RaftEvent } from '../../../../../checkers/raft/events.ts';
import type { NodeName } from '../../../../core/environment.ts';
import { nanosPerMs } from '../../../../core/time/clock.ts';
import type { RaftRole } from '../../../../facts/raft-roles.ts';
import { isUnrelated, readMessages } from '../read-message.ts';
import {
  addressOf,
  type Header,
  headersOf,
  isToItself,
  missingAddressText,
  wallMsOf,
  withoutLogText,
} from './line-header.ts';
import { type FileLine, newFile } from './message-files.ts';

/** When a line is read, on the environment's clock and on the wall clock. */
export interface ReadTime {
  readonly now: number;
  readonly wallMs: number;
}

const notJson = 'it is not a JSON object; write each message as one line, with a single write';

export class LineReader {
  /** Of the line that was read last, in its file. */
  lineNumber = 0;
  /** Of the last event, on the environment's clock. It never decreases. */
  time: number;
  readonly #node: NodeName;
  readonly #role: RaftRole;
  /** The last line was incomplete. A crash explains that only if the file ends there. */
  #isCutShort = false;
  /** Until then, a line that is only `from` the node itself has its receiver under another name. */
  #sendsToItself = false;

  constructor(node: NodeName, role: RaftRole, time: number) {
    this.#node = node;
    this.#role = role;
    this.time = time;
  }

  /** Throws if the line is unusable, since a missing message can make a correct store appear to break a rule. */
  read(line: FileLine, readTime: ReadTime): readonly RaftEvent[] {
    if (line === newFile) {
      this.lineNumber = 0;
      this.#isCutShort = false;
      return [{ kind: 'start', time: this.time, node: this.#node }];
    }
    if (!this.#isCutShort) this.lineNumber++;
    // This also removes a byte order mark.
    const text = line.trim();
    if (text === '') return [];
    if (this.#isCutShort) throw new Error(notJson);
    const json = parseJson(text);
    this.#isCutShort = json === undefined && mayBeginMessage(text);
    if (this.#isCutShort) return [];
    if (!Array.isArray(json)) return this.#eventsOf(json, readTime);
    return (json as readonly Json[]).flatMap((item) => this.#eventsOf(item, readTime));
  }

  #eventsOf(json: Json | undefined, readTime: ReadTime): readonly RaftEvent[] {
    if (!isJsonObject(json)) throw new Error(notJson);
    const { nodes } = this.#role;
    const { messages, mapped } = readMessages(json, {}, this.#role, withoutLogText);
    const headers = mapped === undefined ? headersOf(json) : [...headersOf(mapped), ...headersOf(json)];
    const address = addressOf(headers, this.#node, nodes);
    if (address === undefined) {
      this.#sendsToItself ||= headers.some(({ to }) => to === this.#node);
      if (messages.every(isUnrelated) || (this.#sendsToItself && isToItself(headers, this.#node))) return [];
      throw new Error(missingAddressText(json, nodes));
    }
    this.time = Math.max(this.time, timeOf(headers, readTime));
    const { kind, peer } = address;
    return messages.map((message) => ({ kind, time: this.time, node: this.#node, peer, message }));
  }
}

/** False for several messages with no newline between them. */
function mayBeginMessage(text: string): boolean {
  return /^\[?(?:\{|$)/.test(text) && !/\}\s*\{"\w/.test(text);
}

function timeOf(headers: readonly Header[], { now, wallMs }: ReadTime): number {
  for (const { time } of headers) {
    const writtenMs = wallMsOf(time, wallMs);
    // A node's clock may be ahead.
    if (writtenMs !== undefined) return Math.min(now, now + (writtenMs - wallMs) * nanosPerMs);
  }
  return now;
}
