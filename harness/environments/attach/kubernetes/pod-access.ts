// Access to pods: a helper for each, and kubectl port-forward for clients.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Link, NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { freePort } from '../../../core/process/free-port.ts';
import type { GuardedShell } from '../hosts/guarded-shell.ts';
import type { HostAccess } from '../hosts/host-access.ts';
import type { HostRun } from '../hosts/host-script.ts';
import { type HelperSettings, openHelper } from './helper-pod.ts';
import { startHelperReaper } from './helper-reaper.ts';
import { kubectl } from './kubectl.ts';
import { answerProbes, greetFrom } from './pod-probes.ts';
import { type Pod, podsOf, replacementOf } from './pods.ts';
import { forwardPort } from './port-forward.ts';
import { podUndo } from './undo-pod.ts';

const replacementTimeoutMs = 300_000;
const greetingTimeoutMs = 10_000;

interface AccessOptions {
  /** Aborts when the run ends. */
  readonly signal: AbortSignal;
  /** Aborts on Ctrl-C. */
  readonly interrupted: AbortSignal;
  /** Reports new pod names to the user. */
  readonly note: (text: string) => void;
}

export function podAccess(
  pods: readonly Pod[],
  run: HostRun,
  settings: HelperSettings,
  { signal, interrupted, note }: AccessOptions,
): HostAccess {
  /** The present pod of each node. */
  const current = new Map(pods.map((pod) => [pod.name, pod]));
  const shells = new Map<NodeName, GuardedShell>();
  /** The shells of pods that are gone or being deleted. Their replacements probe the links themselves. */
  const departed = new WeakSet<GuardedShell>();
  const forwards = new Map<NodeName, { readonly from: number; readonly to: number; end: () => void }[]>();
  const reaper = startHelperReaper(run.mark, settings);
  const podOf = (node: NodeName) => found(current, node);

  async function replacement(node: NodeName): Promise<Pod> {
    const limit = performance.now() + replacementTimeoutMs;
    while (performance.now() < limit) {
      await sleep(1_000, undefined, { signal });
      const others = [...current].flatMap(([name, pod]) => (name === node ? [] : [pod]));
      const next = replacementOf(podOf(node), await podsOf(settings), others);
      if (next !== undefined) return next;
    }
    throw new EnvironmentError(`${node}: no replacement pod appeared`, { node });
  }

  return {
    undo: (node) => podUndo(podOf(node), run, settings),
    async open(node, events) {
      const before = podOf(node);
      if (shells.has(node)) current.set(node, await replacement(node));
      const pod = podOf(node);
      const shell = await openHelper(pod, run, settings, events, shells.has(node) ? signal : interrupted);
      void shell.ended.then(() => departed.add(shell));
      await answerProbes(shell, shell.facts.server);
      shells.set(node, shell);
      if (pod.name !== before.name) note(`${node} is now the pod ${pod.name}`);
      for (const forward of forwards.get(node) ?? []) {
        forward.end();
        forward.end = await forwardPort(settings, pod.name, forward);
      }
      return shell;
    },
    async prepareProbes(node) {
      const others = [...shells].filter(([name, shell]) => name !== node && !departed.has(shell));
      const greetings = await Promise.all(
        others.map(([, { facts }]) => greetFrom(found(shells, node), facts.server, greetingTimeoutMs)),
      );
      const failed = others.find(
        ([, shell], i) => greetings[i]?.outcome !== 'answered' && !departed.has(shell),
      );
      if (failed === undefined) return undefined;
      const [to, { facts }] = failed;
      return `cannot probe its links: it cannot reach port ${facts.server.port} on ${to}; your NetworkPolicy must allow that`;
    },
    greet: ({ from, to }: Link, timeoutMs) =>
      greetFrom(found(shells, from), found(shells, to).facts.server, timeoutMs),
    async reach(node, to) {
      const from = await freePort();
      const forward = { from, to, end: await forwardPort(settings, podOf(node).name, { from, to }) };
      forwards.set(node, [...(forwards.get(node) ?? []), forward]);
      return { host: '127.0.0.1', port: from };
    },
    async stop(node) {
      const shell = found(shells, node);
      departed.add(shell);
      await kubectl(settings, 'delete', 'pod', podOf(node).name, '--grace-period=1');
      // From then on, the node is the next pod.
      await shell.ended;
    },
    async [Symbol.asyncDispose]() {
      for (const { end } of [...forwards.values()].flat()) end();
      await reaper[Symbol.asyncDispose]();
    },
  };
}

function found<T>(map: ReadonlyMap<NodeName, T>, node: NodeName): T {
  const value = map.get(node);
  if (value === undefined) throw new Error(`${node} is not open`);
  return value;
}
