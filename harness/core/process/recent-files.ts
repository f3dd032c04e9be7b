// Lists recently modified files with a shell script, for environments that cannot watch a node's system calls.

import { quoted } from './shell.ts';

export interface FileSearch {
  /** Directories and files. */
  readonly roots: readonly string[];
  /** Directories that are left out. */
  readonly skipped: readonly string[];
  readonly withinMs: number;
}

/** `find` counts whole minutes, so the script also prints exact times. The first and the last are the current time, read from a new file. */
export function recentFilesScript({ roots, skipped, withinMs }: FileSearch): string {
  const prune = skipped.map((path) => `-path ${quoted(path)} -prune -o`).join(' ');
  return `now() { file=$(mktemp /dev/shm/faultline-XXXXXX) && stat -c '%y|' "$file" && rm "$file"; }
now || exit
find ${roots.map(quoted).join(' ')} ${prune} -type f -size +0 -mmin -${Math.ceil(withinMs / 60_000) + 1} -exec stat -c '%y|%n' {} + 2>/dev/null
now`;
}

/** The paths of the non-empty files that the script found, sorted. A file from a machine whose clock is ahead was not modified here. */
export function parseRecentFiles(output: string, withinMs: number): readonly string[] {
  const lines = output.matchAll(/^(\S+) (\S+) ([+-]\d\d)(\d\d)\|(.*)$/gm);
  const [start, ...files] = [...lines].map(([, day, time, hours, minutes, path = '']) => ({
    path,
    timeMs: Date.parse(`${day}T${time}${hours}:${minutes}`),
  }));
  const end = files.pop();
  if (start === undefined || end?.path !== '') throw new Error(`cannot list its files: ${output.trim()}`);
  const recent = files.filter(({ timeMs }) => timeMs > start.timeMs - withinMs && timeMs <= end.timeMs);
  return [...new Set(recent.map(({ path }) => path))].toSorted();
}
