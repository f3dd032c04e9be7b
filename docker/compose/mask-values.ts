// Hides a project's values in what Faultline quotes of its messages and files. Any value may be a secret.

import querystring from 'node:querystring';
import { masked } from '../../harness/core/secrets/known-secrets.ts';

/** Shorter values, such as `no` or `1`, occur everywhere. */
const minLength = 4;
/** A password travels without the line, flag, URL or connection string that it is part of. Each pattern splits further. */
const separators = [/[\r\n]+/, /["']/, /\s+/, /^-[a-z](.*)/i, /[;&,]/, /=(.*)/, /[:@]/, /[=/?(){}[\]]/];

/** `names` are public, like service names. The texts to mask have one character per byte, and may be cut off. */
export function maskOf(values: readonly string[], names: readonly string[]): (text: string) => string {
  let hidden: readonly string[] | undefined;
  return (text) => {
    hidden ??= partsOf(values)
      .filter((part) => !names.includes(part))
      .map((part) => Buffer.from(part).toString('latin1'))
      // The simulator's trace has a space for each byte that it cannot print.
      .flatMap((part) => [...new Set([part, part.replaceAll(/[^ -~]/g, ' ')])]);
    const isHidden = new Uint8Array(text.length);
    for (const value of hidden) {
      const head = value.slice(0, minLength);
      for (let at = text.indexOf(head); at >= 0; at = text.indexOf(head, at + 1))
        if (value.startsWith(text.slice(at, at + value.length))) isHidden.fill(1, at, at + value.length);
    }
    return text.replaceAll(/./gs, (character, at: number) => {
      if (isHidden[at] === 0) return character;
      return isHidden[at - 1] === 1 ? '' : masked;
    });
  };
}

/** The values and their parts, each also as a URL or JSON would spell it. */
function partsOf(values: readonly string[]): readonly string[] {
  let parts = values.map((value) => value.trim());
  for (const separator of separators) {
    const pieces = parts.flatMap((part) => [part, ...part.split(separator)]);
    parts = [...new Set(pieces)].filter(({ length }) => length >= minLength);
  }
  const spellings = parts.flatMap((part) => [
    part,
    querystring.unescape(part),
    querystring.escape(part),
    JSON.stringify(part).slice(1, -1),
  ]);
  return [...new Set(spellings)].filter(({ length }) => length >= minLength);
}
