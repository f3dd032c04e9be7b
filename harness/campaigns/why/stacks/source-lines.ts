// Adds the text of source lines to frames.

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Frame } from '../../../run-directory/explanation.ts';

const sourceFile = /\.(?:go|rs|zig|py|java|rb|php|[cm]?[jt]s|[ch](?:c|h|pp|xx)?)$/;
const maxLineLength = 200;

/**
 * Shortens the path of a file below the working directory, and quotes its line unless the file is newer than the executable.
 * Other files are not read, because a store's debug information could name any file.
 */
export function withSource(frame: Frame, builtAtSeconds: number): Frame {
  const { file, line, isOwn } = frame;
  if (!isOwn || file === undefined || line === undefined || !sourceFile.test(file)) return frame;
  try {
    const path = relative(
      realpathSync('.'),
      realpathSync(file.endsWith('.java') ? javaPath(frame.function, file) : file),
    );
    const status = statSync(path);
    if (path.startsWith('../') || !status.isFile()) return frame;
    if (Math.floor(status.mtimeMs / 1000) > builtAtSeconds) return { ...frame, file: path };
    const source = readFileSync(path, 'utf8').split('\n')[line - 1]?.trim().slice(0, maxLineLength);
    return { ...frame, file: path, ...(source && { source }) };
  } catch {
    // The store was built on another machine, or in a directory that this user cannot read.
    return frame;
  }
}

/** A Java frame has only the file's name, which lies in the directory of its package. */
function javaPath(method: string, file: string): string {
  const paths = ['src/main/java', 'src', '.'].map((root) =>
    join(root, ...method.split('.').slice(0, -2), file),
  );
  return paths.find((path) => existsSync(path)) ?? file;
}
