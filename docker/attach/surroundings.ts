// Finds what else depends on the target containers. Read-only.

import type Dockerode from 'dockerode';
import type { Engine } from '../engine/engine.ts';
import { helperPrefix } from './joined-helper.ts';
import type { Surroundings } from './survival.ts';

type Facts = Dockerode.ContainerInspectInfo;

/** Returns a function that gives the surroundings of a container. */
export async function lookAround(engine: Engine): Promise<(facts: Facts) => Surroundings> {
  const found = await Promise.all((await engine.containers()).map(({ Id }) => engine.look(Id)));
  const running = found.filter((facts): facts is Facts => facts?.State.Running === true);
  const { Volumes: volumes } = await engine.attempt('list volumes', (docker) => docker.listVolumes());
  const memoryVolumes = (volumes ?? [])
    .filter(({ Options }) => Options?.['type'] === 'tmpfs')
    .map(({ Name }) => Name);
  return ({ Id, Name }) => ({
    guests: running.filter((one) => isGuestOf(one, [Id, Name.slice(1)])).map((one) => one.Name.slice(1)),
    memoryVolumes,
  });
}

function isGuestOf({ Name, HostConfig }: Facts, host: readonly string[]): boolean {
  const { NetworkMode, PidMode, IpcMode } = HostConfig;
  return (
    !Name.slice(1).startsWith(helperPrefix) &&
    [NetworkMode, PidMode, IpcMode].some((mode) => host.some((one) => mode === `container:${one}`))
  );
}
