// The Compose members of the adapter that `faultline init` writes. Pure.

import type { ClientCandidate } from './client-candidates.ts';

/** `files` are relative to the adapter. The first candidate becomes `clients`, and the others become comments. */
export function composeMembers(
  files: readonly string[],
  [first = { clients: ['app:8080'] }, ...others]: readonly ClientCandidate[],
): string {
  const lines =
    others.length === 0 ? [] : ['That is a guess. The other candidates are:', ...others.map(clientsLine)];
  return `  // Faultline starts private copies of its services, and changes none of your
  // containers, volumes or files.
  compose: ${oneOrList(files)},
  // The service that clients connect to, and its port inside the container.
  ${clientsLine(first)}
${lines.map((line) => `  // ${line}\n`).join('')}
  // Services reach only each other. To let them reach other hosts, add:
  // egress: true,
`;
}

export function clientsLine({ clients, doubt }: ClientCandidate): string {
  return `clients: ${oneOrList(clients)},${doubt === undefined ? '' : ` // ${doubt}`}`;
}

function oneOrList(texts: readonly string[]): string {
  const list = texts.map((text) => `'${text}'`).join(', ');
  return texts.length === 1 ? list : `[${list}]`;
}
