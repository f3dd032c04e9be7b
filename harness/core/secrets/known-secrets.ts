// The secrets of the user's files that this process has loaded. Texts from nodes and adapters are masked as they enter a run, so that its
// verdict, its files and every report see the same text.

import querystring from 'node:querystring';
import { secretsOfVariable, urlPassword } from './find-secrets.ts';

export const masked = '***';

const secrets = new Set<string>();
/** A password that equals one of these is in every report anyway. */
const publicNames = new Set(['faultline']);
/** These may look like secrets, but are part of the paths in messages. */
const placeVariable = /^(?:PWD|OLDPWD|USER|LOGNAME)$/;
/** Undefined after a change. */
let pattern: RegExp | undefined;

export function addSecrets(values: readonly string[]): void {
  for (const value of values) secrets.add(value);
  pattern = undefined;
}

/** Call this before starting one of the user's tools, which need the whole environment and may repeat any part of it. */
export function addInheritedSecrets(): void {
  const variables = Object.entries(process.env).filter(([name]) => !placeVariable.test(name));
  addSecrets(variables.flatMap(([name, value = '']) => secretsOfVariable(name, value)));
}

export function addPublicNames(names: readonly string[]): void {
  for (const name of names) publicNames.add(name);
  pattern = undefined;
}

export function knownSecrets(): readonly string[] {
  return [...secrets].filter((secret) => !publicNames.has(secret));
}

/** Hides the known secrets, and the password of any URL. */
export function maskSecrets(text: string, hide = (_secret: string): string => masked): string {
  pattern ??= patternOf(knownSecrets());
  return text
    .replaceAll(pattern, hide)
    .replaceAll(urlPassword, (_whole, start: string, password: string) => start + hide(password));
}

/** Whether more text could complete a secret, or a URL with a password. */
export function mayEndInSecret(text: string): boolean {
  const spellings = knownSecrets().flatMap((secret) => [...spellingsOf(secret), ...inBase64(secret)]);
  const hasBegun = (spelling: string): boolean =>
    spelling.split('').some((_, at) => text.endsWith(spelling.slice(0, at + 1)));
  return /:(?:\/|\/\/[^\s/]*)?$/.test(text) || spellings.some(hasBegun);
}

/** Masks the strings in JSON data, except for single words, which may be tags. Returns the same object if it has no secret. */
export function maskTexts<Data>(data: Data): Data {
  if (typeof data === 'string') return /^[a-z-]*$/.test(data) ? data : (maskSecrets(data) as Data);
  if (typeof data !== 'object' || data === null) return data;
  const changes = Object.entries(data).flatMap(([key, value]) => {
    const hidden: unknown = maskTexts(value);
    return Object.is(hidden, value) ? [] : [[key, hidden] as const];
  });
  if (changes.length === 0) return data;
  return Object.assign(Array.isArray(data) ? [...data] : { ...data }, Object.fromEntries(changes)) as Data;
}

/** Masks the texts that are written to the stream from now on. */
export function maskStream(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream) as (chunk: unknown, ...rest: unknown[]) => boolean;
  stream.write = (chunk: unknown, ...rest: unknown[]): boolean =>
    write(typeof chunk === 'string' ? maskSecrets(chunk) : chunk, ...rest);
}

function patternOf(values: readonly string[]): RegExp {
  const spellings = [...new Set(values.flatMap(spellingsOf))].sort((a, b) => b.length - a.length);
  const alternatives = spellings.map((text) =>
    // A word or a number may be part of a harmless longer one.
    /^(?:[a-z]{1,11}|\w{1,5}|\d+)$/i.test(text) ? `\\b${text}\\b` : RegExp.escape(text),
  );
  const encoded = values.flatMap(inBase64).map((text) => RegExp.escape(text));
  return new RegExp([...alternatives, ...encoded].join('|') || '(?!)', 'g');
}

/** The characters that a secret determines in a longer encoded text, such as a Basic credential, at each of its three alignments. */
function inBase64(secret: string): readonly string[] {
  return [0, 1, 2].flatMap((offset) => {
    const bytes = Buffer.concat([Buffer.alloc(offset), Buffer.from(secret)]);
    const [start, end] = [Math.ceil((offset * 4) / 3), Math.floor((bytes.length * 4) / 3)];
    return [bytes.toString('base64').slice(start, end), bytes.toString('base64url').slice(start, end)];
  });
}

/** As a URL or JSON would spell it, and as it is read from a file with one character per byte. */
function spellingsOf(secret: string): readonly string[] {
  return [
    secret,
    querystring.unescape(secret),
    querystring.escape(secret),
    JSON.stringify(secret).slice(1, -1),
    Buffer.from(secret).toString('latin1'),
  ];
}
