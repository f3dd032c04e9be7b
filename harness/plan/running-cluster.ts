// The nodes of a cluster that other tooling has started.

import { type ComposeProject, composeContainers } from '../../docker/attach/compose-project.ts';
import { labelledContainers } from '../../docker/attach/labelled-containers.ts';
import { attachedContainers } from '../../docker/attach/provider.ts';
import { usableNodeName } from '../../docker/compose/compose-config.ts';
import { defined } from '../core/defined.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { EnvironmentError, UsageError } from '../core/errors.ts';
import { sshHosts } from '../environments/attach/hosts/ssh-hosts.ts';
import type { HelperSettings } from '../environments/attach/kubernetes/helper-pod.ts';
import { kubernetesPods } from '../environments/attach/kubernetes/pod-cluster.ts';
import { podsOf } from '../environments/attach/kubernetes/pods.ts';
import { minNodesOf, whyExcluded } from '../nemesis/registry.ts';
import type { RunningCluster, TestConfig } from './config/test-config.ts';
import { runningEnvironments } from './settings/scopes.ts';

export function isOfRunningNodes(environment: unknown): boolean {
  return typeof environment === 'string' && runningEnvironments.includes(environment);
}

export function runningHosts({ running = {} }: TestConfig): EnvironmentProvider {
  const { clientPort, sshConfig: configFile, service, process, startCommand, stopCommand } = running;
  const program = defined({ service, process, startCommand, stopCommand });
  return sshHosts(defined({ program, clientPort, configFile }));
}

export function runningPods(config: TestConfig): EnvironmentProvider {
  return kubernetesPods({ ...podSettings(config), ...defined({ clientPort: config.running?.clientPort }) });
}

/** Pinned, so that the image that runs in a cluster cannot change under its tag. */
const helperImage =
  'nicolaka/netshoot:v0.14@sha256:7f08c4aff13ff61a35d30e30c5c1ea8396eac6ab4ce19fd02d5a4b3b5d0d09a2';

export function podSettings({
  running = {},
  baseImage,
}: Pick<TestConfig, 'running' | 'baseImage'>): HelperSettings {
  const { namespace, context } = running;
  return defined({ image: baseImage ?? helperImage, namespace, context });
}

/** `services`: the project's services, if they are already known. */
export function runningContainers(
  name: string,
  { running, baseImage }: TestConfig,
  services?: ReadonlyMap<string, string>,
): EnvironmentProvider {
  return attachedContainers({
    name,
    find: async (nodes) => {
      if (name !== 'compose') return new Map(nodes.map((node) => [node, node]));
      const found = services ?? (await composeContainers(projectOf(running)));
      const missing = nodes.find((node) => !found.has(node));
      if (missing === undefined) return found;
      throw new EnvironmentError(
        `the project has no running service ${missing}; its running services are ${[...found.keys()].join(', ')}`,
      );
    },
    ...defined({ clientPort: running?.clientPort, baseImage }),
  });
}

/** Finds the nodes of a running cluster, as far as the configuration does not name them. Throws UsageError and EnvironmentError. */
export async function withRunningNodes(
  config: TestConfig,
  system?: TestConfig['system'],
): Promise<TestConfig> {
  const { environment, nodes, running } = config;
  if (environment === 'ssh') refuseUnnamedHosts(config);
  if (environment === 'compose') {
    const file = typeof system === 'object' ? system.compose?.files : undefined;
    const found = await composeContainers({ ...defined({ file }), ...projectOf(running) });
    const services =
      file === undefined ? found : new Map([...found].map(([name, id]) => [usableNodeName(name), id]));
    const provider = runningContainers(environment, config, services);
    return { ...config, environment: provider, nodes: nodes ?? [...services.keys()] };
  }
  if ((environment !== 'containers' && environment !== 'kubernetes') || nodes !== undefined) return config;
  const label = running?.label;
  if (label === undefined)
    throw new UsageError(
      `--env ${environment}: name the nodes with --nodes NAME,NAME or with --label KEY=VALUE`,
    );
  return {
    ...config,
    nodes: await (environment === 'containers' ? labelledContainers(label) : labelledPods(config, label)),
  };
}

/** Throws EnvironmentError if there is none. */
export async function labelledPods(
  config: Pick<TestConfig, 'running' | 'baseImage'>,
  label: string,
): Promise<readonly string[]> {
  const pods = await podsOf(podSettings(config), label);
  if (pods.length === 0) throw new EnvironmentError(`no pod in the namespace has the label ${label}`);
  return pods.map(({ name }) => name);
}

/** Throws UsageError. */
function refuseUnnamedHosts({ nodes, running = {}, nemesis = [] }: TestConfig): void {
  if (nodes === undefined) throw new UsageError('--env ssh: name the hosts with --nodes HOST,HOST');
  const names = typeof nodes === 'number' ? [] : nodes;
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined) throw new UsageError(`--nodes: ${twice} is named twice`);
  const { service, process, startCommand } = running;
  if (service !== undefined && process !== undefined)
    throw new UsageError('--service and --process cannot be used together');
  if (process !== undefined && startCommand === undefined)
    throw new UsageError('--process needs --start-command, to restart the server');
  const ofProgram = nemesis.find(
    // Network faults are the ones that need more than one node. Impossible faults are rejected later, with a reason.
    (fault) =>
      fault !== 'none' && fault !== 'all' && whyExcluded(fault) === undefined && minNodesOf(fault) === 1,
  );
  if (ofProgram !== undefined && (service ?? process) === undefined)
    throw new UsageError(
      `${ofProgram} needs to know the server process: name it with --service NAME (systemd), or with --process NAME --start-command COMMAND; --nemesis partition needs neither`,
    );
}

function projectOf({ composeFile: file, project }: RunningCluster = {}): ComposeProject {
  return defined({ file, project });
}
