// Decides which containers would not survive a kill or a pause. Pure.

import type Dockerode from 'dockerode';
import { isTemporaryDirectory } from '../../harness/core/temporary-directory.ts';

/** These orchestrators replace a container that exits, so Faultline must not also restart the old one. */
const managers: Readonly<Record<string, string>> = {
  'com.docker.swarm.service.name': 'the Swarm service',
  'io.kubernetes.pod.name': 'the Kubernetes pod',
  'com.hashicorp.nomad.alloc_id': 'the Nomad allocation',
  'com.amazonaws.ecs.task-arn': 'the ECS task',
  PODMAN_SYSTEMD_UNIT: 'the systemd unit',
};

/** Resources that a container shares with others, and that are lost when it exits. */
export interface Surroundings {
  /** Running containers that share its network, PID or IPC namespace. */
  readonly guests: readonly string[];
  /** In-memory volumes, whose contents are lost when the last container that mounts them exits. */
  readonly memoryVolumes: readonly string[];
}

export const alone: Surroundings = { guests: [], memoryVolumes: [] };

/** Why a kill could not be undone; undefined if it could. */
export function whyNotEnded(
  facts: Dockerode.ContainerInspectInfo,
  { guests, memoryVolumes }: Surroundings = alone,
): string | undefined {
  if (facts.HostConfig.AutoRemove === true) return 'the engine removes a --rm container when it exits';
  const manager = managerOf(facts);
  if (manager !== undefined) return `${manager} replaces containers that exit`;
  const directory = dataInMemory(facts, memoryVolumes);
  if (directory !== undefined)
    return `${directory} is in memory (tmpfs) and is lost when the container exits`;
  if (guests.length > 0)
    return `its network or PID namespace is shared with ${guests.join(', ')}, which would lose it`;
  return undefined;
}

/** Why a pause could not be undone; undefined if it could. */
export function whyNotPaused(facts: Dockerode.ContainerInspectInfo): string | undefined {
  const [how = 'NONE'] = facts.Config.Healthcheck?.Test ?? [];
  const manager = how === 'NONE' ? undefined : managerOf(facts);
  return manager && `${manager} replaces containers that fail their health check`;
}

function managerOf({ Config }: Dockerode.ContainerInspectInfo): string | undefined {
  const [name, value] =
    Object.entries(Config.Labels ?? {}).find(([label]) => Object.hasOwn(managers, label)) ?? [];
  return name === undefined ? undefined : `${managers[name]} ${value}`;
}

/** A temporary directory holds data only if the command or the environment names it, other than like this. */
const noData = /^\w*(?:PATH|TMP|TEMP|CACHE|RUNTIME|FAKETIME)\w*=|\.(?:pid|sock|socket|lock)$/;

function dataInMemory(
  { HostConfig, Mounts, Config, Path, Args }: Dockerode.ContainerInspectInfo,
  memoryVolumes: readonly string[],
): string | undefined {
  const mounted = (Mounts ?? []).filter(
    ({ Type, Name = '' }) => Type === 'tmpfs' || memoryVolumes.includes(Name),
  );
  const directories = [
    ...Object.keys((HostConfig.Tmpfs as object | undefined) ?? {}),
    ...(HostConfig.Mounts ?? []).filter(({ Type }) => Type === 'tmpfs').map(({ Target }) => Target),
    ...mounted.map(({ Destination }) => Destination),
    '/dev/shm',
  ];
  const named = [Path, ...(Args ?? []), ...(Config.Env ?? [])]
    .filter((word) => !noData.test(word))
    .flatMap((word) => word.split(/[\s=:,;'"]+/));
  return directories.find(
    (directory) =>
      !isTemporaryDirectory(directory) ||
      named.some((path) => path === directory || path.startsWith(`${directory}/`)),
  );
}
