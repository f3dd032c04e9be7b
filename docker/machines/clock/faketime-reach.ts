// Checks before the start of a program whether libfaketime can change its clock. libfaketime is loaded by the dynamic linker and
// replaces functions of glibc. Programs that do not use these see the real time, so a clock fault would have no effect.

import { basename } from 'node:path';
import type { NodeSoftware } from '../../../harness/core/environment.ts';
import { quoted, type Shell } from '../../../harness/core/process/shell.ts';

const inGo =
  'is written in Go, which reads the clock without the C library, so libfaketime cannot intercept it';

/** Debian packages whose servers are known to bypass libfaketime, so there is no need to install and inspect them. */
const unreachablePackages: ReadonlyMap<string, string> = new Map([
  ['etcd-server', inGo],
  ['go-dqlite', inGo],
  ['nats-server', inGo],
  ['redis-server', 'is linked against jemalloc, which makes libfaketime hang'],
]);

/** Why libfaketime cannot change the clock of this software; undefined if that is not known before it is installed. */
export function whyPackageOutOfReach({ packages = [] }: NodeSoftware): string | undefined {
  const name = packages.find((each) => unreachablePackages.has(each));
  return name && `${name} ${unreachablePackages.get(name)}`;
}

/** The message for a clock that cannot be changed. `whyFaketime`: why `faultline-clock` is not used in its place. */
export function faketimeRefusal(reason: string, whyFaketime: string): string {
  return `${reason}, and ${whyFaketime}; on Linux, --env sim can skew the clocks of any binary`;
}

/** Limits chains of scripts whose interpreters are scripts. */
const maxInterpreters = 5;

/** Prints the path of the program and its kind: `script` with its first line, `go`, `musl`, `jemalloc`, or the output of ldd. */
const inspect = (program: string) => `
file=$(readlink -f -- "$(command -v -- ${quoted(program)})") && [ -f "$file" ] || exit 1
echo "$file"
if [ "$(head -c 2 -- "$file")" = '#!' ]; then echo script; head -n 1 -- "$file" | cut -c 3-
elif [ "$(head -c 4 -- "$file" | tail -c 3)" != ELF ]; then echo unknown
elif grep -qaF 'Go buildinf:' -- "$file"; then echo go
elif head -c 4096 -- "$file" | grep -qaF /ld-musl-; then echo musl
elif ldd -- "$file" 2>/dev/null | grep -qF libjemalloc; then echo jemalloc
else ldd -- "$file" 2>&1
fi`;

/**
 * Why libfaketime cannot change the clock of the program; undefined if it probably can. For a script this is decided by its
 * interpreter. `program` is a path, or a name in the PATH.
 */
export async function reasonOutOfReach(shell: Shell, program: string): Promise<string | undefined> {
  let current = program;
  for (let depth = 0; depth < maxInterpreters; depth++) {
    const [file = '', kind = '', line = ''] = (await shell.run(inspect(current))).stdout.split('\n');
    // A program may be a link to another one, and /proc/PID/exe to any.
    const name = basename(current.startsWith('/proc/') ? file : current);
    if (kind === 'go') {
      return `${name} is a Go binary: it reads the clock without the C library, so libfaketime cannot intercept it`;
    }
    if (kind === 'musl') {
      return `${name} is linked against musl: libfaketime needs glibc and cannot be loaded into it`;
    }
    if (kind === 'jemalloc') {
      return `${name} is linked against jemalloc, which makes libfaketime hang`;
    }
    if (/not a dynamic executable|statically linked/.test(kind)) {
      return `${name} is statically linked: it contains its own C library, so libfaketime cannot intercept it`;
    }
    const interpreter = interpreterOf(line);
    if (kind !== 'script' || interpreter === undefined) return undefined;
    current = interpreter;
  }
  return undefined;
}

/** The first words of the lines of a script in `sh -c SCRIPT`, which are programs or words of the shell. */
export function commandsIn([, option, script = '']: readonly string[]): readonly string[] {
  return option === '-c' ? [...new Set(script.match(/^[\w./-]+(?= )/gm) ?? [])] : [];
}

/** `/usr/bin/env -S node --flag` runs node. */
function interpreterOf(line: string): string | undefined {
  const [first, ...others] = line.split(/\s+/).filter((word) => word !== '');
  if (first === undefined || !/(^|\/)env$/.test(first)) return first;
  return others.find((word) => !word.startsWith('-') && !word.includes('=')) ?? first;
}
