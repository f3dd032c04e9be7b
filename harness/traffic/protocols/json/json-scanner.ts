// Finds JSON objects in a stream of bytes, whatever separates them: newlines, length prefixes or other headers. Pure.

import { parseJson } from '../../../../checkers/json.ts';
import {
  type Found,
  maxMessageBytes,
  maxNesting,
  type Obstacle,
  type Payload,
  tooDeep,
  tooLarge,
} from '../../payload.ts';
import { framingOf, withoutTerminator } from './framing.ts';

/** A length prefix may contain a brace, but hardly a whole member name. */
const objectStart = /\{\s{0,64}"[\w$@.:/-]{1,64}"\s{0,8}:/g;
const maxStartLength = 140;
/** More bytes than these between two objects are a message that is not JSON. */
export const maxFramingBytes = 48;

export const notJson: Obstacle = { seen: 'messages in an unknown format' };

const [quote, backslash, openingBrace, closingBrace, openingBracket, closingBracket] = Buffer.from('"\\{}[]');

/** An object that has begun. */
interface OpenObject {
  readonly label: string;
  /** The bytes before it. */
  readonly prefix: string;
  /** Latin-1 text. */
  text: string;
  depth: number;
  isInString: boolean;
  isEscaped: boolean;
  /** The limit that it has exceeded. */
  obstacle: Obstacle | undefined;
}

export class JsonScanner {
  readonly #label: string;
  /** The bytes after the last object, as far as they may still be its framing or the start of the next. */
  #between = '';
  #hasReportedBytes = false;
  #isFirst = true;
  #object: OpenObject | undefined;

  /** `label` is put before each object's own. */
  constructor(label = '') {
    this.#label = label;
  }

  /** Each `end` is an offset in `bytes`. */
  push(bytes: Buffer): readonly Found[] {
    const found: Found[] = [];
    const text = this.#between + bytes.toString('latin1');
    const carried = this.#between.length;
    this.#between = '';
    for (let at = 0; at < text.length;) {
      if (this.#object === undefined) {
        objectStart.lastIndex = at;
        const start = objectStart.exec(text)?.index;
        const skipped = text.slice(at, start);
        if (this.#isOtherMessage(skipped, start !== undefined))
          found.push({ payload: { obstacle: notJson }, end: Math.max(1, (start ?? text.length) - carried) });
        if (start === undefined) {
          this.#between = skipped.slice(-maxStartLength);
          break;
        }
        const label = this.#label + labelIn(skipped);
        this.#object = {
          label,
          prefix: this.#isFirst ? skipped : withoutTerminator(skipped),
          text: '',
          depth: 0,
          isInString: false,
          isEscaped: false,
          obstacle: undefined,
        };
        this.#isFirst = false;
        at = start;
      }
      at = extend(this.#object, text, at);
      // An object that exceeds a limit may never end, so each of its pieces counts as unread.
      if (this.#object.depth === 0 || this.#object.obstacle !== undefined)
        found.push({ payload: payloadOf(this.#object, suffixAt(text, at)), end: at - carried });
      if (this.#object.depth === 0) this.#object = undefined;
    }
    return found;
  }

  /** Whether bytes that hold no object are more than framing. One unbroken run of them counts once for each piece that continues it. */
  #isOtherMessage(skipped: string, isFollowedByObject: boolean): boolean {
    const isOther = skipped.trim().length > (isFollowedByObject ? maxFramingBytes : maxStartLength);
    const isNew = isOther && !(isFollowedByObject && this.#hasReportedBytes);
    this.#hasReportedBytes = isOther && !isFollowedByObject;
    return isNew;
  }
}

/** Adds the text up to the brace that closes the object, or all of it. Returns the offset at which it has stopped. */
function extend(object: OpenObject, text: string, from: number): number {
  let at = from;
  do {
    const code = text.charCodeAt(at++);
    if (object.isEscaped) object.isEscaped = false;
    else if (code === quote) object.isInString = !object.isInString;
    else if (object.isInString) object.isEscaped = code === backslash;
    else if (code === closingBrace || code === closingBracket) object.depth--;
    else if ((code === openingBrace || code === openingBracket) && ++object.depth > maxNesting)
      object.obstacle = tooDeep;
  } while (at < text.length && object.depth > 0);
  if (object.text.length + at - from > maxMessageBytes) object.obstacle = tooLarge;
  object.text = object.obstacle === undefined ? object.text + text.slice(from, at) : '';
  return at;
}

/** The bytes that were written after an object. If another object follows, they count as its prefix. */
function suffixAt(text: string, at: number): string {
  return text.includes('{', at) ? '' : text.slice(at);
}

function payloadOf({ text, label, prefix, obstacle }: OpenObject, suffix: string): Payload {
  if (obstacle !== undefined) return { obstacle };
  const json = parseJson(/[\x80-\xff]/.test(text) ? Buffer.from(text, 'latin1').toString() : text);
  return json === undefined
    ? { obstacle: notJson }
    : { json, label, framing: framingOf(prefix, text.length, suffix) };
}

/** A word that comes before the object, as in `VOTE {…}` or `42["vote",{…}]`. */
function labelIn(skipped: string): string {
  return skipped.length < 4
    ? ''
    : (/([A-Za-z][\w./-]{3,})\W{0,12}$/.exec(skipped.slice(-maxFramingBytes))?.[1] ?? '');
}

/** The objects in a whole message, such as a datagram. One without any is a single unread payload, unless it is as short as framing. */
export function payloadsIn(bytes: Buffer): readonly Payload[] {
  const payloads = new JsonScanner().push(bytes).map(({ payload }) => payload);
  return payloads.length === 0 && bytes.length > maxFramingBytes ? [{ obstacle: notJson }] : payloads;
}
