// Finds JSON inside a string.

import { type Json, parseJson } from '../../json.ts';

const beginsJson = /^(?:\{\s*["}]|\[)/;
/** Base64 whose first byte is a brace or a bracket. */
const encodedJson = /^[eW][w-z\d][A-Za-z\d+/]+={0,2}$/;
const utf8 = new TextDecoder();

/** An object or a list, as text or in base64, as Go encodes bytes. */
export function embeddedJson(text: string): Json | undefined {
  const decoded = text.length % 4 === 0 && encodedJson.test(text) ? fromBase64(text) : text;
  return beginsJson.test(decoded) ? parseJson(decoded) : undefined;
}

function fromBase64(text: string): string {
  const bytes = atob(text);
  return /[\x80-\xff]/.test(bytes)
    ? utf8.decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)))
    : bytes;
}
