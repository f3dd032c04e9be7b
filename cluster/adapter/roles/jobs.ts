// Recognizes the services of a Compose file that may be setup jobs, since few files mark them.

import type { Service } from '../../../docker/compose/compose-services.ts';
import { healthCommand } from './health-check.ts';

export function hasJobName(name: string): boolean {
  return /init|setup|migrat|seed|bootstrap|provision|(?:^|[-_])create/i.test(name);
}

/** A job does not listen, has no health check, and is not always restarted. A service that others need is a server, unless its name says otherwise. */
export function mayBeJob(
  { name, ports, restart, healthcheck }: Service,
  services: readonly Service[],
): boolean {
  if (ports.length > 0 || restart === 'always' || healthCommand(healthcheck) !== undefined) return false;
  return hasJobName(name) || !services.some(({ dependsOn }) => Object.hasOwn(dependsOn, name));
}
