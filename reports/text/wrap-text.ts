// Wraps long lines between words, because a terminal would break them within words.

/** Continuation lines are indented to the item's text. */
const listMarkerPattern = /^ *(?:[-?✓✗] )?/;

/** No line is longer than `width`, except for single long words and diagrams. */
export function wrappedText(text: string, width: number): string {
  return text
    .split('\n')
    .flatMap((line) => wrappedLine(line, width))
    .join('\n');
}

function wrappedLine(line: string, width: number): string[] {
  if (line.length <= width || /[├┤]/.test(line)) return [line];
  const [mark = ''] = listMarkerPattern.exec(line) ?? [];
  const lines: string[] = [];
  let current = mark;
  for (const word of line.slice(mark.length).split(' ')) {
    const isFirst = current.length === mark.length;
    // GitHub Actions would take a line that begins with `::` for a workflow command.
    if (!isFirst && !word.startsWith('::') && current.length + 1 + word.length > width) {
      lines.push(current);
      current = ' '.repeat(mark.length) + word;
    } else current += (isFirst ? '' : ' ') + word;
  }
  return [...lines, current];
}

const commandPattern = /^ *(?:\w+: +)?(?:\S+=\S+ )?(?:npx )?faultline [a-z]/;

/** Wraps long commands with backslashes, so that they can still be copied. */
export function wrappedCommands(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => {
      // A backslash has no effect within quotes.
      if (line.length <= width || !commandPattern.test(line) || line.includes("'")) return line;
      return wrappedText(line, width - 6).replaceAll('\n', ' \\\n    ');
    })
    .join('\n');
}
