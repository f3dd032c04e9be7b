// Sorts the keys of a Compose file's services into those that are supported, ignored and refused. Pure.

import type { ComposeConfig, ResourceConfig, ServiceConfig } from './compose-config.ts';

const wordSet = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const supported =
  wordSet(`image command entrypoint environment env_file user group_add working_dir stop_signal hostname
  container_name links networks volumes secrets configs depends_on healthcheck restart profiles scale
  build.context build.dockerfile build.args build.target deploy.replicas deploy.restart_policy post_start.command`);

/** These cannot change what a test shows. Every node has an init process, and its ports are reached without publishing them. */
const irrelevant =
  wordSet(`ports expose init labels label_file annotations logging platform tty stdin_open attach develop
  pull_policy stop_grace_period ulimits build.cache_from build.cache_to build.labels build.network build.no_cache build.platforms
  build.pull build.tags deploy.mode deploy.labels deploy.placement deploy.update_config deploy.rollback_config`);

/** Resource limits and rights. Nodes run with Docker's defaults instead, and `cap_add: NET_ADMIN` could undo a partition. */
const dropped =
  wordSet(`cap_add cap_drop security_opt read_only cpus cpu_shares cpuset mem_limit mem_reservation memswap_limit
  pids_limit shm_size deploy.resources`);

const hasKeysOfItsOwn = wordSet('build deploy post_start');

const sharesHost = 'faults could reach the host or other containers';
const dangers: Readonly<Record<string, string>> = {
  privileged: sharesHost,
  network_mode: sharesHost,
  pid: sharesHost,
  ipc: sharesHost,
  uts: sharesHost,
  userns_mode: sharesHost,
  cgroup: sharesHost,
  devices: "it gives the service the host's devices",
  device_cgroup_rules: "it gives the service the host's devices",
  use_api_socket: 'the Docker socket controls the host',
  provider: 'it runs a command on the host',
  external_links: 'it reaches containers outside the test',
};

/** Why the project cannot be started safely and faithfully, one clause for each key. */
export function refusedKeys(config: ComposeConfig): readonly string[] {
  const ofServices = Object.entries(config.services ?? {}).flatMap(([name, service]) => [
    ...keysOf(service)
      .filter((key) => !supported.has(key) && !irrelevant.has(key) && !dropped.has(key))
      .map(
        (key) =>
          `services.${name}.${key} ${Object.hasOwn(dangers, key) ? `is refused: ${dangers[key]}` : 'is not supported'}`,
      ),
    ...(service.volumes ?? []).flatMap(({ type, target, volume }) => {
      const feature =
        volume?.subpath === undefined
          ? ['bind', 'volume'].includes(type)
            ? []
            : [`type ${type}`]
          : ['subpath'];
      return feature.map((each) => `services.${name}.volumes: ${each} at ${target} is not supported`);
    }),
  ]);
  return [
    ...ofServices,
    ...refusedResources('volumes', config.volumes, 'local'),
    ...refusedResources('networks', config.networks, 'bridge'),
    ...(['secrets', 'configs'] as const).flatMap((kind) =>
      Object.entries(config[kind] ?? {}).flatMap(([name, { file }]) =>
        file === undefined ? `${kind}.${name} is not supported without file` : [],
      ),
    ),
  ];
}

/** A warning that names the limits and rights that do not apply; undefined if there are none. */
export function droppedKeysWarning({ services = {} }: ComposeConfig): string | undefined {
  const keys = Object.entries(services).flatMap(([name, service]) =>
    keysOf(service).flatMap((key) => (dropped.has(key) ? `${name}.${key}` : [])),
  );
  return keys.length === 0
    ? undefined
    : `nodes run with default limits and rights, so these keys are ignored: ${keys.join(', ')}`;
}

/** The keys that ask for something, such as `user` and `build.args`. */
function keysOf(service: ServiceConfig): readonly string[] {
  const { network_mode: mode, ...others } = service;
  const keys = usedKeys({ ...others, ...(mode !== 'bridge' && { network_mode: mode }) }).flatMap(
    ([key, value]) =>
      hasKeysOfItsOwn.has(key)
        ? [value].flat().flatMap((part) => usedKeys(Object(part)).map(([inner]) => `${key}.${inner}`))
        : [key],
  );
  return [...new Set(keys)];
}

function usedKeys(members: object): readonly [string, unknown][] {
  const isEmpty = (value: unknown) =>
    value === undefined ||
    value === null ||
    value === false ||
    (typeof value === 'object' && Object.keys(value).length === 0);
  return Object.entries(members).filter(([key, value]) => !key.startsWith('x-') && !isEmpty(value));
}

function refusedResources(
  kind: 'volumes' | 'networks',
  resources: Readonly<Record<string, ResourceConfig | null>> = {},
  plainDriver: string,
): readonly string[] {
  return Object.entries(resources).flatMap(([name, resource]) => {
    const { external = false, driver = plainDriver, driver_opts: options } = resource ?? {};
    const key =
      external !== false
        ? 'external'
        : driver !== plainDriver
          ? 'driver'
          : kind === 'volumes' && options
            ? 'driver_opts'
            : undefined;
    const reached = kind === 'volumes' ? 'real data' : 'real services';
    return key === undefined ? [] : `${kind}.${name}.${key} is refused: the test could reach ${reached}`;
  });
}
