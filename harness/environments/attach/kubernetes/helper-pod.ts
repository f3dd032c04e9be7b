// A pod's helper: another pod on the same machine, which joins the target's network namespace and sees its processes. Its
// name locks the target for one run. Unlike an ephemeral container, it can be removed, and it can kill and pause a
// container's first process.

import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../../core/errors.ts';
import { probePort } from '../../../network/helper/protocol.ts';
import { GuardedShell, type ShellEvents } from '../hosts/guarded-shell.ts';
import { type HostRun, heldDirectory, hostFunctions, readScript } from '../hosts/host-script.ts';
import { explainKubectl, type KubectlSettings, kubectl, kubectlCommand } from './kubectl.ts';
import { type Pod, podsOf, runLabel } from './pods.ts';

export interface HelperSettings extends KubectlSettings {
  /** An image with a shell, nsenter, iptables and perl. */
  readonly image: string;
}

const endTimeoutMs = 30_000;
const startPollMs = 3_000;

/** Quotas reject pods without requests and limits. */
const resources = { requests: { cpu: '50m', memory: '32Mi' }, limits: { cpu: '500m', memory: '128Mi' } };

/** To enter the network of another container, change its firewall, and see and signal its processes. */
const securityContext = {
  runAsUser: 0,
  capabilities: { drop: ['ALL'], add: ['KILL', 'NET_ADMIN', 'NET_RAW', 'SYS_ADMIN', 'SYS_PTRACE'] },
};

export function helperName({ uid }: Pick<Pod, 'uid'>): string {
  return `faultline-${uid}`;
}

/** Gets the id of the target, the script to run in its network, and the addresses for that. */
const enterPod = `file=$(grep -l "$0" /proc/[0-9]*/cgroup 2>/dev/null | head -n 1)
[ -n "$file" ] || { echo "refused its processes are not visible on its machine"; exit; }
pid=\${file#/proc/}
exec nsenter -t "\${pid%/cgroup}" -n sh -c "$1" "$2"`;

/** The kubectl arguments that create the pod's helper for the run with this mark. */
export function helperArguments(
  { uid, machine, address }: Pod,
  mark: string,
  { image }: HelperSettings,
): readonly string[] {
  const command = [
    'sh',
    '-c',
    enterPod,
    uid.replaceAll('-', '.'),
    readScript,
    `127.0.0.1 0 ${address} ${probePort}`,
  ];
  const spec = {
    nodeName: machine,
    hostPID: true,
    tolerations: [{ operator: 'Exists' }],
    containers: [
      { name: 'helper', image, command, stdin: true, stdinOnce: true, securityContext, resources },
    ],
    automountServiceAccountToken: false,
  };
  return [
    'run',
    helperName({ uid }),
    `--image=${image}`,
    '--restart=Never',
    `--labels=${runLabel}=${mark}`,
    `--overrides=${JSON.stringify({ apiVersion: 'v1', spec })}`,
  ];
}

/** Throws EnvironmentError on failure, including if another run holds the pod. `signal` aborts the wait for the helper. */
export async function openHelper(
  pod: Pod,
  run: HostRun,
  settings: HelperSettings,
  events: ShellEvents,
  signal: AbortSignal = new AbortController().signal,
): Promise<GuardedShell> {
  const heal = `faultline heal --env kubernetes --nodes ${pod.name}`;
  const before = await findHelper(pod, settings);
  if (before?.phase === 'Succeeded' || before?.phase === 'Failed') await removeHelper(pod, settings);
  const opening = new AbortController();
  void abortOnStartError(pod, run, settings, opening);
  const attach = ['--stdin', '--rm', '--quiet', '--pod-running-timeout=4m'];
  try {
    return await GuardedShell.open({
      ...events,
      node: pod.name,
      command: [...kubectlCommand(settings), ...helperArguments(pod, run.mark, settings), ...attach],
      functions: hostFunctions(run, { pod: pod.uid }),
      explain: (stderr) =>
        stderr.includes('AlreadyExists')
          ? `another run is testing it; run "${heal}" to stop that run`
          : `its helper pod failed to start: ${explainKubectl(stderr)}`,
      heal,
      signal: AbortSignal.any([signal, opening.signal]),
    });
  } catch (error) {
    if (opening.signal.aborted) await removeHelper(pod, settings);
    throw error;
  } finally {
    opening.abort();
  }
}

/** kubectl would wait silently for a pod whose image cannot be pulled. */
async function abortOnStartError(
  pod: Pod,
  { mark }: HostRun,
  settings: HelperSettings,
  opening: AbortController,
): Promise<void> {
  const { signal } = opening;
  while (await sleep(startPollMs, true, { signal }).catch(() => false)) {
    const helper = await findHelper(pod, settings).catch(() => undefined);
    if (helper?.run !== mark || helper.startError === undefined) continue;
    const advice = /^\w*Image/.test(helper.startError)
      ? `; use --base-image to name an image that the cluster can pull instead of ${settings.image}`
      : '';
    const message = `${pod.name}: its helper pod cannot start (${helper.startError})${advice}`;
    opening.abort(new EnvironmentError(message, { node: pod.name }));
  }
}

async function findHelper(pod: Pod, settings: KubectlSettings): Promise<Pod | undefined> {
  return (await podsOf(settings)).find(({ name }) => name === helperName(pod));
}

/** Ends the run that holds the pod, as if its connection had closed. Returns its owner, or undefined if there is no run. */
export async function healPod(pod: Pod, settings: HelperSettings): Promise<string | undefined> {
  const find = () => findHelper(pod, settings);
  const helper = await find();
  if (helper === undefined) return undefined;
  const script = `cat ${heldDirectory}/owner; echo > ${heldDirectory}/end`;
  const owner = await kubectl(settings, 'exec', helper.name, '--', 'sh', '-c', script).catch(() => '');
  const limit = performance.now() + endTimeoutMs;
  while ((await find())?.phase === 'Running' && performance.now() < limit) await sleep(500);
  await removeHelper(pod, settings);
  // A new one undoes what is left if the guard was killed.
  const nothing = { onProcess: () => undefined, onLost: () => undefined };
  const shell = await openHelper(pod, { mark: 'heal', owner: 'faultline heal' }, settings, nothing);
  await shell.close();
  return owner.trim() || 'a crashed run';
}

/** What {@link healPod} would do. Empty if there is no run. Changes nothing. */
export async function healsOfPod(pod: Pod, settings: HelperSettings): Promise<readonly string[]> {
  const helper = await findHelper(pod, settings);
  return helper === undefined ? [] : [`remove the pod ${helper.name}, with the firewall rules and signals`];
}

async function removeHelper(pod: Pod, settings: KubectlSettings): Promise<void> {
  await kubectl(settings, 'delete', 'pod', helperName(pod), '--ignore-not-found');
}
