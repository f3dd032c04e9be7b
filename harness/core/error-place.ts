// Extracts source locations from an error's stack trace.

import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';

export interface SourceLine {
  /** An absolute path. */
  readonly file: string;
  readonly line: number;
}

/** The stack frames, innermost first, excluding Node.js internals. */
export function placesOf(error: unknown): readonly SourceLine[] {
  const { stack } = Object(error) as { stack?: unknown };
  if (typeof stack !== 'string') return [];
  return stack.split('\n').flatMap((line) => parseFrame(/^\s+at (.+)$/.exec(line)?.[1] ?? '') ?? []);
}

/** `frame` is a stack frame: `name (file:line:column)`, or just `file:line:column`. */
function parseFrame(frame: string): SourceLine | undefined {
  const [, location = frame.replace(/^async /, '')] = /\(([^()]*)\)$/.exec(frame) ?? [];
  const [, file = '', line = ''] = /^((?:file:|\/|[A-Za-z]:\\).*):(\d+):\d+$/.exec(location) ?? [];
  if (file === '') return undefined;
  return { file: file.startsWith('file:') ? fileURLToPath(file) : file, line: Number(line) };
}

export function isInPackage({ file }: SourceLine): boolean {
  return file.split(sep).includes('node_modules');
}
