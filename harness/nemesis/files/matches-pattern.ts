const wildcards: Readonly<Record<string, string>> = {
  '**/': '(?:.*/)?',
  '**': '.*',
  '*': '[^/]*',
  '?': '[^/]',
};

/** `*` and `?` match characters within a name, and `**` matches any directories. */
export function matchesPattern(path: string, pattern: string): boolean {
  const source = pattern
    .split(/(\*\*\/|\*\*|\*|\?)/)
    .map((part) => wildcards[part] ?? part.replaceAll(/[$()+.[\\\]^{|}]/g, String.raw`\$&`));
  return new RegExp(`^${source.join('')}$`).test(path);
}
