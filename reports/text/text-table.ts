/** Lines with aligned columns. A cell that is wider than `maxWidth` shifts only its own row. */
export function textTable(rows: readonly (readonly string[])[], maxWidth = Infinity): readonly string[] {
  const widths = (rows[0] ?? []).map((_, at) =>
    Math.min(maxWidth, Math.max(...rows.map((row) => row[at]?.length ?? 0))),
  );
  return rows.map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
