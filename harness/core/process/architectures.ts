// The CPU architectures for which the package has Linux binaries, by their names in Node.js.

import { basename, dirname, join } from 'node:path';

export const architectures = ['x64', 'arm64'] as const;
export type Architecture = (typeof architectures)[number];

const names = {
  x64: { uname: 'x86_64', docker: 'amd64', text: 'x86-64' },
  arm64: { uname: 'aarch64', docker: 'arm64', text: 'arm64' },
} as const;

export interface Platform {
  readonly platform: string;
  readonly arch: string;
}

/** Accepts the names that Node.js, uname and Docker use. */
export function architectureNamed(name: string): Architecture | undefined {
  return architectures.find((each) => [each, names[each].uname, names[each].docker].some((n) => n === name));
}

/** Undefined if none of the binaries runs on this platform. */
export function architectureOf({ platform, arch }: Platform): Architecture | undefined {
  return platform === 'linux' ? architectureNamed(arch) : undefined;
}

export function architectureText(architecture: Architecture): string {
  return names[architecture].text;
}

/** The name that container images have for this machine's architecture. */
export function imageArchitecture(): string {
  const architecture = architectureNamed(process.arch);
  return architecture === undefined ? process.arch : names[architecture].docker;
}

/** The GNU target triple, which prefixes a cross compiler and names Debian's directories of headers. */
export function targetTriple(architecture: Architecture): string {
  return `${names[architecture].uname}-linux-gnu`;
}

/** Where the build of a binary for this architecture is. Builds for arm64 are in a subdirectory, since traces include file names. */
export function binaryFor(architecture: Architecture, path: string): string {
  return architecture === 'x64' ? path : join(dirname(path), architecture, basename(path));
}
