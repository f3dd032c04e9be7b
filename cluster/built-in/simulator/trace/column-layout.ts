// Lays out the rows of a trace as text. Time runs downwards, and each node has a column.

interface LayoutRow {
  /** Text before the first column. */
  readonly time: string;
  /** Text for the columns of these nodes, or one text across all columns. */
  readonly cells: ReadonlyMap<string, string> | string;
}

/** Maximum width of a line, so that terminals do not wrap it. */
const maxWidth = 120;
/** Width of an empty column. */
const minWidth = 2;
const minWrappedWidth = 12;
const gap = ' | ';
/** A space at which lines are never broken. */
export const unbroken = '\u00a0';

/** No line is longer than 120 characters, except for a single long word. */
export function columnLines(names: readonly string[], rows: readonly LayoutRow[]): readonly string[] {
  const timeWidth = Math.max(0, ...rows.map(({ time }) => time.length));
  const free = maxWidth - timeWidth - names.length * gap.length;
  const widths = widthsOf(
    names.map((name) =>
      Math.max(
        minWidth,
        name.length,
        ...rows.map(({ cells }) => (typeof cells === 'string' ? 0 : (cells.get(name)?.length ?? 0))),
      ),
    ),
    free,
  );
  const line = (time: string, cells: readonly string[]): string =>
    [time.padStart(timeWidth), ...cells.map((cell, i) => cell.padEnd(widths[i] ?? 0))].join(gap).trimEnd();
  const rowLines = ({ time, cells }: LayoutRow): readonly string[] => {
    if (typeof cells === 'string') {
      const [first = '', ...rest] = wrapWords(cells, maxWidth - timeWidth - 4);
      return [
        `${time.padStart(timeWidth)} -- ${first}`,
        ...rest.map((part) => `${' '.repeat(timeWidth + 4)}${part}`),
      ];
    }
    const parts = names.map((name, i) => wrapWords(cells.get(name) ?? '', widths[i] ?? 0));
    const height = Math.max(...parts.map(({ length }) => length));
    return Array.from({ length: height }, (_, n) =>
      line(
        n === 0 ? time : '',
        parts.map((part) => part[n] ?? ''),
      ),
    );
  };
  return [line('', names), ...rows.flatMap(rowLines)].map((text) => text.replaceAll(unbroken, ' '));
}

/** If there is not enough room, the widest columns become narrower first. */
function widthsOf(preferred: readonly number[], free: number): readonly number[] {
  let max = Math.max(...preferred);
  const cut = (): readonly number[] => preferred.map((width) => Math.min(width, max));
  while (max > minWrappedWidth && cut().reduce((sum, width) => sum + width, 0) > free) max -= 1;
  return cut();
}

/** Continues long text on further lines, indented by two spaces. */
function wrapWords(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    if (line.trim() !== '' && line.length + 1 + word.length > width) {
      lines.push(line);
      line = `  ${word}`;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return [...lines, line];
}
