// Finds a cluster's containers for "faultline heal", including stopped ones. It uses only labels, so it works on machines
// without the compose file.

import { dirname, resolve } from 'node:path';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { Engine } from '../engine/engine.ts';
import { composeLabel } from './compose-project.ts';

export interface ClusterPlace {
  /** `KEY` or `KEY=VALUE`. */
  readonly label?: string;
  readonly composeFile?: string;
  readonly project?: string;
}

/** Returns container IDs, restricted to `names` if given. Throws EnvironmentError if there are none. */
export async function clusterContainers(
  engine: Engine,
  environment: string,
  place: ClusterPlace,
  names: readonly string[] | undefined,
): Promise<ReadonlySet<string>> {
  const label = environment === 'compose' ? projectLabel(place) : place.label;
  const listed = await engine.containers(label);
  const namesOf = ({ Names, Id, Labels }: (typeof listed)[number]) => [
    ...Names.map((name) => name.slice(1)),
    Id,
    Id.slice(0, 12),
    ...(environment === 'compose' ? serviceNames(Labels) : []),
  ];
  const missing = names?.find((name) => !listed.some((one) => namesOf(one).includes(name)));
  if (missing !== undefined) throw new EnvironmentError(`no such container: ${missing}`);
  const found = listed.filter((one) => names?.some((name) => namesOf(one).includes(name)) ?? true);
  if (found.length === 0) throw new EnvironmentError(`no container has the label ${label}`);
  return new Set(found.map(({ Id }) => Id));
}

/** Docker Compose labels containers with their project and its directory. */
function projectLabel({ composeFile, project = process.env['COMPOSE_PROJECT_NAME'] }: ClusterPlace): string {
  if (project !== undefined) return `${composeLabel}.project=${project}`;
  const directory = composeFile === undefined ? process.cwd() : dirname(resolve(composeFile));
  return `${composeLabel}.project.working_dir=${directory}`;
}

function serviceNames(labels: Readonly<Record<string, string>>): readonly string[] {
  const service = labels[`${composeLabel}.service`] ?? '';
  return [service, `${service}-${labels[`${composeLabel}.container-number`]}`];
}
