// A title, and below it names with descriptions that continue in their own column.

import { wrappedProse } from '../../terminal/runnable-commands.ts';

export function nameSection(
  title: string,
  entries: readonly { readonly name: string; readonly about: string }[],
  columns: number,
): string {
  const width = Math.max(...entries.map(({ name }) => name.length)) + 4;
  const lines = entries.map(({ name, about }) => {
    const wrapped = wrappedProse(about, Math.max(30, columns - width));
    return `  ${name}`.padEnd(width) + wrapped.replaceAll('\n', `\n${' '.repeat(width)}`);
  });
  return [title, ...lines].join('\n');
}
