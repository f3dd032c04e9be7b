// Parses the stacks that Go prints, in which each function is followed by a line with its file. Pure.

import type { LoggedFrame } from './fatal-exception.ts';

/** In the order of the lines. Functions have their whole import path. A frame has no file if the log was cut off before it. */
export function parseGoFrames(lines: readonly string[]): readonly LoggedFrame[] {
  return lines.flatMap((text, i): readonly LoggedFrame[] => {
    const [, name] = /^(\S+)\([^()]*\)$/.exec(text) ?? [];
    if (name === undefined) return [];
    const [, file, line] = /^\s+(\S+):(\d+)/.exec(lines[i + 1] ?? '') ?? [];
    return [file === undefined ? { function: name } : { function: name, file, line: Number(line) }];
  });
}

/** Such as `raft.(*Node).step` for `go.etcd.io/raft.(*Node).step`. */
export function removeImportPath(name: string): string {
  return name.slice(name.lastIndexOf('/') + 1);
}
