// Recognizes the frames of the built-in register in a logged stack. Pure.

import type { FatalException, LoggedFrame } from './fatal-exception.ts';

export const registerDirectory = 'cluster/built-in/';

/** The files that the register is bundled into. Their names and lines change with any edit. */
const bundleName = /(?:(?:check|test)-[\w-]{8}|host-process|run-mutant|run-primary-backup)\.js/;

const bundlePath = new RegExp(`/dist/(?:bundle|(?:programs/)?shared)/${bundleName.source}$`);
const sourcePath = new RegExp(String.raw`(?<=^|/)${registerDirectory}.+\.ts$`);

/** Whether a frame in this source file can be the place of a bug. A failed assertion is its caller's. */
export function mayBeBlamed(source: string): boolean {
  return source !== `${registerDirectory}raft/assert.ts`;
}

/** The innermost frame in the register's sources, with its file relative to the repository. */
export function registerFrame(exception: FatalException | undefined): Required<LoggedFrame> | undefined {
  for (const { function: name, file = '', line } of exception?.frames ?? []) {
    const [source] = sourcePath.exec(file) ?? [];
    if (source !== undefined && line !== undefined && mayBeBlamed(source))
      return { function: unnumbered(name), file: source, line };
  }
  return undefined;
}

export function isInBundle({ file = '' }: LoggedFrame): boolean {
  return bundlePath.test(file);
}

/** Replaces the file and line of a crash's place, as in `TypeError in parse (bundle)`. */
export function placeInBundle(place: string): string {
  return unnumbered(place).replace(/\([^()]+\)$/, '(bundle)');
}

/** The bundler numbers the names that several modules declare. */
function unnumbered(name: string): string {
  return name.replaceAll(/\$\d+/g, '');
}
