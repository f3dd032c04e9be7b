// Finds the running containers of a Docker Compose project. It calls the user's own Compose binary, so that files,
// variables and project names are resolved as usual.

import { execa } from 'execa';
import type { NodeName } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { Engine } from '../engine/engine.ts';

export interface ComposeProject {
  readonly file?: string;
  readonly project?: string;
}

const programs = [['docker', 'compose'], ['docker-compose']] as const;
const timeoutMs = 60_000;

/**
 * Container IDs by service name, with a number added if a service has several containers. Throws EnvironmentError if none
 * is running.
 */
export async function composeContainers(wanted: ComposeProject): Promise<ReadonlyMap<NodeName, string>> {
  const ids = (await compose(wanted, ['ps', '-q'])).split('\n').filter((id) => id !== '');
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

async function compose({ file, project }: ComposeProject, words: readonly string[]): Promise<string> {
  const options = [
    ...(file === undefined ? [] : ['--file', file]),
    ...(project === undefined ? [] : ['--project-name', project]),
  ];
  for (const [program, ...first] of programs) {
    const ask = (...argv: string[]) =>
      execa(program, [...first, ...argv], { reject: false, timeout: timeoutMs });
    if ((await ask('version', '--short')).failed) continue;
    const done = await ask(...options, ...words);
    if (!done.failed) return done.stdout;
    const said = done.stderr.replaceAll(/\s+/g, ' ').trim();
    throw new EnvironmentError(
      `${[program, ...first].join(' ')} could not list its containers: ${said === '' ? done.shortMessage : said}; use --compose-file if the file is in another directory`,
    );
  }
  throw new EnvironmentError(
    'neither "docker compose" nor "docker-compose" works here; --env containers does not need them',
  );
}
