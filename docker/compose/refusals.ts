// Why a Compose project cannot be started safely and faithfully, and the override file with which it can. Pure.

import type { ComposeConfig, ServiceConfig, VolumeConfig } from './compose-config.ts';
import { unsupportedKeys } from './service-keys.ts';
import type { Binds } from './service-mounts.ts';

export interface Refusal {
  /** A clause. */
  readonly reason: string;
  /** The keys under which the override file has `entries`. */
  readonly path: readonly string[];
  readonly entries: readonly string[];
}

const overrideFile = 'compose.faultline.yaml';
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

export function findRefusals(config: ComposeConfig, binds: Binds): readonly Refusal[] {
  const ofServices = Object.entries(config.services ?? {}).flatMap(([name, service]) => [
    ...unsupportedKeys(service).map((key) => refuseKey(name, key)),
    ...refuseVolumes(name, service, binds),
  ]);
  const ofFiles = (['secrets', 'configs'] as const).flatMap((kind) =>
    Object.entries(config[kind] ?? {}).flatMap(([name, { file }]): Refusal | [] => {
      const problem = file === undefined ? 'is not supported without file' : bindProblem(file, binds);
      const entries = [`${yamlText(name)}: !override { file: ${yamlText(`./file-with-${name}`)} }`];
      return problem === undefined ? [] : { reason: `${kind}.${name} ${problem}`, path: [kind], entries };
    }),
  );
  return [...ofServices, ...ofFiles];
}

/** The whole message for the user. `files` are those that the adapter names. */
export function describeRefusals(files: readonly string[], refusals: readonly Refusal[]): string {
  const reasons = refusals.map(({ reason }) => reason).join('; ');
  const list = [...new Set([...files, `./${overrideFile}`])].map((file) => `'${file}'`).join(', ');
  return `${files.join(', ')}: ${reasons}. Either start the project yourself and use --env compose, or write compose: [${list}] in the adapter, and this in ${overrideFile}: ${overrideText(refusals)}`;
}

function refuseKey(name: string, key: string): Refusal {
  const verdict = Object.hasOwn(dangers, key) ? `is refused: ${dangers[key]}` : 'is not supported';
  // An override cannot change one item of a list.
  const keys = key.startsWith('post_start.') ? ['post_start'] : key.split('.');
  const standIn = key === 'provider' ? ['image: your-stand-in'] : [];
  return {
    reason: `services.${name}.${key} ${verdict}`,
    path: ['services', name, ...keys.slice(0, -1)],
    entries: [`${keys.at(-1)}: !reset null`, ...standIn],
  };
}

/** Compose merges volumes by their target, so an empty volume there replaces the refused one. */
function refuseVolumes(name: string, { volumes = [] }: ServiceConfig, binds: Binds): readonly Refusal[] {
  const refused = volumes.filter((volume) => volumeProblem(volume, binds) !== undefined);
  const empty = refused.map(({ target }) => `{ type: volume, target: ${yamlText(target)} }`);
  return refused.map((volume) => ({
    reason: `services.${name}.volumes: ${volumeProblem(volume, binds)}`,
    path: ['services', name],
    entries: [`volumes: [${empty.join(', ')}]`],
  }));
}

function volumeProblem(
  { type, source = '', target, volume }: VolumeConfig,
  binds: Binds,
): string | undefined {
  if (volume?.subpath !== undefined) return `subpath at ${target} is not supported`;
  if (type === 'bind') return bindProblem(source, binds);
  return ['volume', 'tmpfs'].includes(type) ? undefined : `type ${type} at ${target} is not supported`;
}

function bindProblem(path: string, binds: Binds): string | undefined {
  const bind = binds.get(path);
  return bind?.kind === 'refused' ? `${path} is refused: ${bind.reason}` : undefined;
}

/** In YAML's flow style, which fits into one line and survives wrapping. */
function overrideText(refusals: readonly Refusal[], depth = 0): string {
  const members = [...Map.groupBy(refusals, ({ path }) => path[depth])].flatMap(([key, group]) =>
    key === undefined
      ? [...new Set(group.flatMap(({ entries }) => entries))]
      : `${yamlText(key)}: ${overrideText(group, depth + 1)}`,
  );
  return `{ ${members.join(', ')} }`;
}

function yamlText(text: string): string {
  const isPlain = /^(?:[a-z/]|\.\/)[\w./-]*$/i.test(text) && !/^(?:true|false|null)$/i.test(text);
  return isPlain ? text : JSON.stringify(text.split('$').join('$$'));
}
