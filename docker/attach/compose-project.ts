// Finds the running containers of a Docker Compose project.

import type { NodeName } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { runCompose } from '../compose/compose-command.ts';
import { Engine } from '../engine/engine.ts';

export interface ComposeProject {
  readonly file?: string | readonly string[];
  readonly project?: string;
}

/**
 * Container IDs by service name, with a number added if a service has several containers. Throws EnvironmentError if none
 * is running.
 */
export async function composeContainers(wanted: ComposeProject): Promise<ReadonlyMap<NodeName, string>> {
  const ids = await containerIds(wanted);
  const engine = await Engine.open();
  const found = await Promise.all(ids.map((id) => engine.look(id)));
  const running = found.flatMap((facts) => {
    if (facts?.State.Running !== true) return [];
    const { [`${composeLabel}.service`]: service = '', [`${composeLabel}.container-number`]: number = '1' } =
      facts.Config.Labels;
    return [{ id: facts.Id, service, number: Number(number) }];
  });
  if (running.length === 0)
    throw new EnvironmentError('the project has no running containers; start it first');
  const isScaled = (service: string) => running.filter((one) => one.service === service).length > 1;
  return new Map(
    running
      .sort((a, b) => byName.compare(a.service, b.service) || a.number - b.number)
      .map(({ id, service, number }) => [isScaled(service) ? `${service}-${number}` : service, id]),
  );
}

export const composeLabel = 'com.docker.compose';
/** db2 before db10. */
const byName = new Intl.Collator('en', { numeric: true });

async function containerIds({ file, project }: ComposeProject): Promise<readonly string[]> {
  const result = await runCompose([
    ...[file ?? []].flat().flatMap((each) => ['--file', each]),
    ...(project === undefined ? [] : ['--project-name', project]),
    'ps',
    '-q',
  ]);
  if (result === undefined)
    throw new EnvironmentError(
      'neither "docker compose" nor "docker-compose" works here; --env containers does not need them',
    );
  if (!result.failed) return result.stdout.split('\n').filter((id) => id !== '');
  throw new EnvironmentError(
    `${result.command} could not list its containers: ${result.stderr.replaceAll(/\s+/g, ' ').trim()}; use --compose-file if the file is in another directory`,
  );
}
