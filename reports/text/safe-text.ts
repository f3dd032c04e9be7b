// Makes text from users, stores and nodes safe to show in a terminal, in XML or in a page. Characters that are invisible or
// would reorder the text around them are replaced by their codes.

const loneSurrogate = /\p{Surrogate}/gu;
// Line feeds and tabs are kept. So are zero-width joiners (200C, 200D), which some scripts and emoji need.
const hidden =
  // oxlint-disable-next-line no-control-regex
  /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\ufffe\uffff]/g;

/** Lone surrogates become U+FFFD. Control characters and direction marks become a symbol or `\uXXXX`. */
export function safeText(text: string): string {
  return withoutLogCommands(text)
    .replace(loneSurrogate, '\ufffd')
    .replace(hidden, (character) => {
      const code = character.charCodeAt(0);
      if (code < 0x20) return String.fromCharCode(0x2400 + code);
      if (code === 0x7f) return '\u2421';
      return `\\u${code.toString(16).padStart(4, '0')}`;
    });
}

/**
 * GitHub Actions takes `##[` anywhere in a line for the start of a command, Azure Pipelines `##vso[`, and TeamCity `##teamcity[`. In
 * JSON, the escape keeps the value.
 */
export function withoutLogCommands(text: string): string {
  return text.replaceAll(/(##(?:vso|teamcity)?)\[/gi, '$1\\u005b');
}

/** Safe text on one line. */
export function safeLine(text: string): string {
  return safeText(text).replace(/\s+/g, ' ').trim();
}

/** Like {@link safeLine}, but keeps all spaces, for commands and paths. A line break becomes a symbol. */
export function singleLine(text: string): string {
  return safeText(text).replaceAll('\n', '\u240a');
}

/** At most `limit` characters of the text, followed by its total length if it was cut. */
export function shortened(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const end = /[\ud800-\udbff]/.test(text.charAt(limit - 1)) ? limit - 1 : limit;
  return `${text.slice(0, end)}… (${countText(text.length)} characters)`;
}

/** At most `limit` characters from both ends of a name, since similar names often differ only at the end. */
export function withoutMiddle(name: string, limit: number): string {
  if (name.length <= limit) return name;
  const headLength = Math.floor((limit - 1) / 2);
  const head = name.slice(0, headLength).replace(/[\ud800-\udbff]$/, '');
  const tail = name.slice(name.length - (limit - 1 - headLength)).replace(/^[\udc00-\udfff]/, '');
  return `${head}…${tail}`;
}

/** `12480` as `12,480`. */
export function countText(count: number): string {
  return String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ',');
}
