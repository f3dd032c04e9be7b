// Lists recently modified files with a shell script, for environments that cannot watch a node's system calls.

import { quoted } from './shell.ts';

export interface FileSearch {
  /** Directories and files. */
  readonly roots: readonly string[];
  /** Directories that are left out. */
  readonly skipped: readonly string[];
  readonly withinMs: number;
}

/** `find` counts whole minutes, so the script also prints exact times. The first is the current time, read from a new file. */
export function recentFilesScript({ roots, skipped, withinMs }: FileSearch): string {
  const prune = skipped.map((path) => `-path ${quoted(path)} -prune -o`).join(' ');
  return `now=$(mktemp /dev/shm/faultline-XXXXXX) && stat -c '%y|' "$now" && rm "$now" || exit
find ${roots.map(quoted).join(' ')} ${prune} -type f -size +0 -mmin -${Math.ceil(withinMs / 60_000) + 1} -exec stat -c '%y|%n' {} + 2>/dev/null
exit 0`;
}

/** The paths of the non-empty files that the script found, sorted. */
export function parseRecentFiles(output: string, withinMs: number): readonly string[] {
  const lines = output.matchAll(/^(\S+) (\S+) ([+-]\d\d)(\d\d)\|(.*)$/gm);
  const [now, ...files] = [...lines].map(([, day, time, hours, minutes, path = '']) => ({
    path,
    timeMs: Date.parse(`${day}T${time}${hours}:${minutes}`),
  }));
  if (now === undefined) throw new Error(`cannot list its files: ${output.trim()}`);
  const recent = files.filter(({ timeMs }) => timeMs > now.timeMs - withinMs);
  return [...new Set(recent.map(({ path }) => path))].toSorted();
}
