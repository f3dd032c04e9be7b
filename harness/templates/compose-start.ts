// The `compose` and `clients` members of the adapter that `faultline init` writes for a Compose project. Pure.

import type { Service } from '../../docker/compose/compose-services.ts';
import { inferRoles } from '../../docker/compose/infer-roles.ts';

/** In Compose's order of preference. */
export const composeFileNames = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];

/** `files` are relative to the adapter. `services` is empty if they could not be read. */
export function composeMembers(files: readonly string[], services: readonly Service[]): string {
  const paths = files.map((file) => `'./${file}'`);
  return `  // Faultline starts private copies of its services, and changes none of your
  // containers, volumes or files.
  compose: ${paths.length === 1 ? paths.join() : `[${paths.join(', ')}]`},
  // The service that clients connect to, and its port inside the container.
  clients: '${guessClients(services)}',
  // Services reach only each other, whatever hosts their settings name.
  egress: false,
`;
}

/** Clients usually connect to the role with a port that waits for the most other services. */
function guessClients(services: readonly Service[]): string {
  const depthOf = ({ dependsOn }: Service): number =>
    Math.max(0, ...services.filter(({ name }) => name in dependsOn).map((other) => 1 + depthOf(other)));
  const [front] = services
    .filter(({ ports }) => ports.length > 0)
    .toSorted((a, b) => depthOf(b) - depthOf(a));
  const name = (front ?? services[0])?.name ?? 'app';
  const [role = name] =
    [...inferRoles(services.map((each) => each.name))].find(([, members]) => members.includes(name)) ?? [];
  return `${role}:${front?.ports[0] ?? 8080}`;
}
