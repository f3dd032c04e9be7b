// The expected answers are those of Docker Compose for the same project.

import { expect, it } from 'vitest';
import type { ComposeConfig } from './compose-config.ts';
import { composeServices } from './compose-services.ts';

const config: ComposeConfig = {
  name: 'mail',
  services: {
    spool: { hostname: 'disk', networks: { in: { aliases: ['Queue'] }, out: { aliases: ['backlog'] } } },
    relay: { container_name: 'mta', networks: { out: { aliases: ['queue'] } } },
    vault: { networks: { admin: { aliases: ['queue', 'relay', 'scan-1'] } } },
    scan: { scale: 2, networks: { in: null } },
    inbox: { networks: { in: null }, links: ['spool:next'] },
    outbox: { networks: { out: null }, links: ['relay:next'] },
    audit: { networks: { out: null, in: null, admin: null } },
  },
  networks: {
    in: { name: 'mail_in' },
    out: { name: 'mail_out' },
    admin: { name: 'mail_admin', internal: true },
  },
};
const services = composeServices(config, new Map());

/** As the run's one network answers it. */
function lookUp(from: string, name: string): readonly string[] {
  const { hiddenNames = {} } = services.find((service) => service.name === from)?.container ?? {};
  return services.flatMap(({ nodes, aliases }) =>
    nodes.filter(
      (node) => [node, ...(aliases[node] ?? [])].includes(name) && !hiddenNames[node]?.includes(name),
    ),
  );
}

it.each([
  ['inbox', 'queue', ['spool']],
  ['outbox', 'queue', ['relay']],
  ['audit', 'queue', ['spool']],
  ['audit', 'queue.mail_out', ['relay']],
  ['inbox', 'queue.mail_out', []],
  ['inbox', 'backlog', []],
  ['inbox', 'relay', []],
  ['vault', 'relay', ['vault']],
  ['vault', 'scan-1', ['vault']],
  ['outbox', 'disk', ['spool']],
  ['inbox', 'scan', ['scan-1', 'scan-2']],
  ['inbox', 'mail-scan-2', ['scan-2']],
  ['inbox', 'mail-spool-1', ['spool']],
  ['audit', 'mta', ['relay']],
  ['audit', 'mail-relay-1', []],
  ['outbox', 'mail-relay-1', ['relay']],
  ['inbox', 'next', ['spool']],
  ['outbox', 'next', ['relay']],
  ['audit', 'next', []],
])('from %s, %s leads to %j', (from, name, nodes) => {
  expect(lookUp(from, name)).toEqual(nodes);
});
