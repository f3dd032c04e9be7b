// Translates the built-in register's stack frames from compiled files to its sources. With `--enable-source-maps`, Node.js would
// read the maps on every start, and not only after a crash.

import { readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload, type SourceMapping } from 'node:module';

const compiledFrame = /^( +at .*?)(file:\/\/\S+\.js):(\d+):(\d+)/gm;
const maps = new Map<string, SourceMap | undefined>();

/** Sources are relative to the repository. Frames of other code, which the build does not map, stay as they are. */
export function withSourceLocations(text: string): string {
  return text.replace(compiledFrame, (frame, start: string, url: string, line: string, column: string) => {
    const location = sourceLocation(url, Number(line) - 1, Number(column) - 1);
    return location === undefined ? frame : start + location;
  });
}

/** `line` and `column` count from 0. */
function sourceLocation(url: string, line: number, column: number): string | undefined {
  if (!maps.has(url)) maps.set(url, readMap(url));
  const entry = maps.get(url)?.findEntry(line, column) as SourceMapping | undefined;
  // For a line without a mapping, this is the last entry before it.
  if (entry?.generatedLine !== line || entry.originalSource === undefined) return undefined;
  return `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
}

function readMap(url: string): SourceMap | undefined {
  try {
    return new SourceMap(JSON.parse(readFileSync(new URL(`${url}.map`), 'utf8')) as SourceMapPayload);
  } catch {
    // The crash is reported with or without its source.
    return undefined;
  }
}
