// Sorts the keys of a Compose file's services into those that are supported, ignored and refused. Pure.

import type { ComposeConfig, ResourceConfig, ServiceConfig } from './compose-config.ts';
import { addsCapabilities, hasSecurityProfile, liftsSecurityDefaults } from './service-restrictions.ts';

const wordSet = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const supported =
  wordSet(`image command entrypoint environment env_file user group_add working_dir stop_signal stop_grace_period
  ulimits hostname container_name links networks volumes secrets configs depends_on healthcheck restart profiles scale tmpfs extra_hosts dns_search
  cap_add cap_drop security_opt read_only build.context build.dockerfile build.args build.target deploy.replicas deploy.restart_policy post_start.command`);

/**
 * These cannot change what a test shows. Every node has an init process, its ports are reached without publishing them, and shares
 * and reservations matter only beside the host's other containers.
 */
const irrelevant =
  wordSet(`ports expose init labels label_file annotations logging tty stdin_open attach develop
  cpu_shares mem_reservation deploy.resources.reservations.cpus deploy.resources.reservations.memory
  build.cache_from build.cache_to build.labels
  build.tags deploy.mode deploy.labels deploy.placement deploy.update_config deploy.rollback_config`);

/** These limits depend on the host's kernel and load, so a simulated run with them would not repeat. */
const limits = wordSet(`cpus cpuset mem_limit memswap_limit pids_limit shm_size
  deploy.resources.limits.cpus deploy.resources.limits.memory deploy.resources.limits.pids`);

const hasKeysOfItsOwn = wordSet(
  'build deploy deploy.resources deploy.resources.limits deploy.resources.reservations post_start',
);

/** The keys that are ignored with a warning, by what happens instead. */
const ignored: Readonly<Record<string, ReadonlySet<string>>> = {
  "nodes get none of the host's devices": wordSet(
    'deploy.resources.reservations.devices deploy.resources.reservations.generic_resources',
  ),
  "images are pulled and built for the engine's own platform": wordSet('platform build.platforms'),
  'an image is pulled if, and only if, the engine lacks it': wordSet('pull_policy build.pull'),
  "builds use the host's network and the build cache": wordSet('build.network build.no_cache'),
  'a dependency that is part of the run has to start': wordSet('depends_on.required'),
};

/** The keys that Faultline neither supports nor ignores. */
export function unsupportedKeys(service: ServiceConfig): readonly string[] {
  const known = [supported, irrelevant, limits, ...Object.values(ignored)];
  return keysOf(service).filter((key) => !known.some((keys) => keys.has(key)));
}

export function ignoredKeysWarnings({ services = {} }: ComposeConfig): readonly string[] {
  const asked = Object.entries(services).flatMap(([name, service]) => {
    const hasOptional = Object.entries(service.depends_on ?? {}).some(
      ([other, { required }]) => required === false && Object.hasOwn(services, other),
    );
    const keys = [...keysOf(service), ...(hasOptional ? ['depends_on.required'] : [])];
    return keys.filter((key) => !isHonored(key, service)).map((key) => ({ name, key }));
  });
  return Object.entries(ignored).flatMap(([instead, keys]) => {
    const names = asked.filter(({ key }) => keys.has(key)).map(({ name, key }) => `${name}.${key}`);
    return names.length === 0 ? [] : `${instead}, so these keys are ignored: ${names.join(', ')}`;
  });
}

/** The parts of these keys that restrict a service still apply. */
export function addedRightsWarnings({ services = {} }: ComposeConfig): readonly string[] {
  const names = Object.entries(services).flatMap(([name, service]) => [
    ...(addsCapabilities(service) ? [`${name}.cap_add`] : []),
    ...(liftsSecurityDefaults(service) ? [`${name}.security_opt`] : []),
  ]);
  return names.length === 0
    ? []
    : [`nodes do not get the rights beyond Docker's defaults that these keys ask for: ${names.join(', ')}`];
}

export function unsimulatedKeysWarnings({ services = {} }: ComposeConfig): readonly string[] {
  const names = Object.entries(services).flatMap(([name, service]) =>
    keysOf(service)
      .filter((key) => limits.has(key) || (key === 'security_opt' && hasSecurityProfile(service)))
      .map((key) => `${name}.${key}`),
  );
  return names.length === 0
    ? []
    : [
        `the simulator applies no resource limits or security profiles, so only --env docker tests these keys: ${names.join(', ')}`,
      ];
}

/** Whether a key that is otherwise ignored has a value that Faultline follows. */
function isHonored(key: string, { pull_policy: policy = '', build }: ServiceConfig): boolean {
  if (key === 'pull_policy') return ['missing', 'if_not_present', 'build'].includes(policy);
  return key === 'build.network' && ['host', 'none'].includes(build?.network ?? '');
}

/** Names the volumes and networks that would lead to real data or services under Compose. A run has only its own. */
export function replacedResourcesWarnings({ volumes = {}, networks = {} }: ComposeConfig): readonly string[] {
  const isOutside = (resource: ResourceConfig | null, plainDriver: string): boolean =>
    Boolean(resource?.external) || (resource?.driver ?? plainDriver) !== plainDriver;
  return [
    ...Object.entries(volumes)
      .filter(([, volume]) => isOutside(volume, 'local') || volume?.driver_opts !== undefined)
      .map(([name]) => `the volume ${name} is replaced with an empty, private one`),
    ...Object.entries(networks)
      .filter(([, network]) => isOutside(network, 'bridge'))
      .map(([name]) => `the network ${name} is replaced with the run's private one`),
  ];
}

/** The keys that ask for something, such as `user` and `build.args`. */
function keysOf(service: ServiceConfig): readonly string[] {
  const { network_mode: mode, ...others } = service;
  return [...new Set(innermostKeys({ ...others, ...(mode !== 'bridge' && { network_mode: mode }) }))];
}

function innermostKeys(members: object, prefix = ''): readonly string[] {
  return usedKeys(members).flatMap(([name, value]) => {
    const key = prefix + name;
    return hasKeysOfItsOwn.has(key)
      ? [value].flat().flatMap((part) => innermostKeys(Object(part), `${key}.`))
      : [key];
  });
}

function usedKeys(members: object): readonly [string, unknown][] {
  const isEmpty = (value: unknown) =>
    value === undefined ||
    value === null ||
    value === false ||
    (typeof value === 'object' && Object.keys(value).length === 0);
  return Object.entries(members).filter(([key, value]) => !key.startsWith('x-') && !isEmpty(value));
}
