// Converts values and errors to and from other tools' formats. They have only nil, whereas Faultline has absent values and null.

import { type OpError } from '../../history/operation.ts';
import { canonicalJson, type Json } from '../../json.ts';
import { isKeywordText } from '../edn/edn-names.ts';

/** Represents null in other formats, where nil means an absent value. */
const NULL = ':faultline/null';

/** The value as other tools write it: null if it is absent. */
export function exportValue(value: Json | undefined): Json {
  if (value === undefined) return null;
  if (value === null) return { [NULL]: true };
  const only = onlyMember(value, NULL);
  return only === undefined ? value : { [NULL]: [only] };
}

/** `importValue(exportValue(value))` is `value`. */
export function importValue(value: Json): Json | undefined {
  if (value === null) return undefined;
  const only = onlyMember(value, NULL);
  if (only === true) return null;
  return Array.isArray(only) && only.length === 1 ? { [NULL]: only[0] as Json } : value;
}

function onlyMember(value: Json, name: string): Json | undefined {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return undefined;
  const names = Object.keys(value);
  return names.length === 1 && names[0] === name ? (value as { [name: string]: Json })[name] : undefined;
}

/**
 * How a format writes names such as error codes. EDN uses keywords if possible. `own` is Faultline's format.
 */
export type CodeStyle = 'keyword' | 'string' | 'own';

export function exportError(error: OpError, style: CodeStyle): Json {
  const { code, message } = error;
  const name = style === 'keyword' && isKeywordText(`:${code}`) ? `:${code}` : code;
  const short = message === undefined ? name : [name, message];
  const { error: reimported, isExact } = importError(short, style);
  if (isExact && reimported.code === code && reimported.message === message) return short;
  return message === undefined ? { code } : { code, message };
}

/** `isExact` is false if information was lost: the original is then kept in `ext`. */
export function importError(
  json: Json,
  style: CodeStyle,
): { readonly error: OpError; readonly isExact: boolean } {
  if (typeof json === 'string') return codeOnly(json, style);
  if (typeof json === 'number') return { error: { code: String(json) }, isExact: false };
  if (Array.isArray(json)) {
    const [code, message] = json as readonly Json[];
    if (json.length === 2 && typeof code === 'string' && typeof message === 'string') {
      const { error, isExact } = codeOnly(code, style);
      return {
        error: { ...error, message },
        isExact: isExact && !(style === 'keyword' && isKeywordText(message)),
      };
    }
  } else if (typeof json === 'object' && json !== null) {
    const { code, message, ...rest } = json as { [name: string]: Json };
    const isNative = Object.keys(rest).length === 0 && (message === undefined || typeof message === 'string');
    if (isNative && (typeof code === 'string' || typeof code === 'number')) {
      const error = { code: String(code), ...(message !== undefined && { message }) };
      return { error, isExact: typeof code === 'string' };
    }
  }
  return { error: { code: 'error', message: canonicalJson(json) }, isExact: false };
}

function codeOnly(text: string, style: CodeStyle): { readonly error: OpError; readonly isExact: boolean } {
  if (style !== 'keyword') return { error: { code: text }, isExact: true };
  if (isKeywordText(text)) return { error: { code: text.slice(1) }, isExact: true };
  return { error: { code: text }, isExact: !isKeywordText(`:${text}`) };
}
