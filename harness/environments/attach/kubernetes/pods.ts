// The pods of a namespace, and which of them can be tested.

import * as v from 'valibot';
import type { NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { type KubectlSettings, kubectl } from './kubectl.ts';
import { type DataLifetime, dataLifetime, defaultContainerAnnotation, storageShape } from './pod-storage.ts';

export interface Pod {
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly address: string;
  /** The machine on which it runs. */
  readonly machine: string;
  /** What would replace it, such as a StatefulSet. */
  readonly owner: string | undefined;
  readonly phase: string;
  readonly dataLifetime: DataLifetime;
  /** For a helper pod: the mark of the run that created it. */
  readonly run: string | undefined;
  /** Why its containers cannot start, such as an image that cannot be pulled. */
  readonly startError: string | undefined;
  /** Why it cannot be tested. */
  readonly refused: string | undefined;
}

export const runLabel = 'faultline.run';

const problemShape = { reason: v.optional(v.string(), ''), message: v.optional(v.string(), '') };
const containerShape = v.object({ state: v.object({ waiting: v.optional(v.object(problemShape)) }) });

const podShape = v.object({
  metadata: v.object({
    name: v.string(),
    namespace: v.optional(v.string(), 'default'),
    labels: v.optional(v.record(v.string(), v.string()), {}),
    annotations: v.optional(v.record(v.string(), v.string()), {}),
    uid: v.pipe(v.string(), v.regex(/^[\w-]{8,}$/)),
    deletionTimestamp: v.optional(v.string()),
    ownerReferences: v.optional(v.array(v.object({ uid: v.string() }))),
  }),
  spec: v.object({
    nodeName: v.optional(v.string(), ''),
    hostNetwork: v.optional(v.boolean(), false),
    restartPolicy: v.optional(v.string(), 'Always'),
    ...storageShape.entries,
  }),
  status: v.object({
    phase: v.optional(v.string(), 'Unknown'),
    podIP: v.optional(v.string(), ''),
    containerStatuses: v.optional(v.array(containerShape), []),
    ...problemShape,
  }),
});
const listShape = v.object({ items: v.array(podShape) });

/** `label`: only those with it, as in `kubectl get pods --selector`. */
export async function podsOf(settings: KubectlSettings, label?: string): Promise<readonly Pod[]> {
  const selector = label === undefined ? [] : [`--selector=${label}`];
  return parsePods(await kubectl(settings, 'get', 'pods', '--output=json', ...selector));
}

export function parsePods(json: string): readonly Pod[] {
  const byName = new Intl.Collator('en', { numeric: true });
  return v
    .parse(listShape, JSON.parse(json))
    .items.map(({ metadata, spec, status }) => ({
      name: metadata.name,
      namespace: metadata.namespace,
      uid: metadata.uid,
      run: metadata.labels[runLabel],
      startError: startErrorOf(status),
      address: status.podIP,
      machine: spec.nodeName,
      owner: metadata.ownerReferences?.[0]?.uid,
      phase: status.phase,
      dataLifetime: dataLifetime(spec, metadata.annotations[defaultContainerAnnotation]),
      refused: whyRefused({ metadata, spec, status }),
    }))
    .sort((a, b) => byName.compare(a.name, b.name));
}

function startErrorOf(status: v.InferOutput<typeof podShape>['status']): string | undefined {
  // The kubelet gives a reason if it has rejected the pod, for example for lack of CPU.
  if (status.phase === 'Failed' && status.reason !== '') return `${status.reason}: ${status.message}`;
  const waiting = status.containerStatuses
    .map(({ state }) => state.waiting)
    .find((each) => /Image|^CreateContainer|^RunContainer/.test(each?.reason ?? ''));
  return waiting && `${waiting.reason}: ${waiting.message}`;
}

function whyRefused({ metadata, spec, status }: v.InferOutput<typeof podShape>): string | undefined {
  if (metadata.deletionTimestamp !== undefined) return 'is being deleted';
  if (status.phase !== 'Running' || status.podIP === '')
    return `is not running (its phase is ${status.phase})`;
  if (spec.hostNetwork) return 'uses host networking, so a fault would cut off the whole machine';
  if (spec.restartPolicy !== 'Always')
    return `has the restart policy ${spec.restartPolicy}, so it might stay down after a kill`;
  return undefined;
}

/** Throws EnvironmentError if one of them is missing or cannot be tested. */
export function choosePods(pods: readonly Pod[], names: readonly NodeName[]): readonly Pod[] {
  return names.map((name) => {
    const pod = pods.find((one) => one.name === name);
    if (pod === undefined) throw new EnvironmentError(`no such pod: ${name}`, { node: name });
    if (pod.refused !== undefined)
      throw new EnvironmentError(`the pod ${name} ${pod.refused}`, { node: name });
    return pod;
  });
}

/** Throws EnvironmentError if one of these pods would lose its data when its processes end. */
export function refuseEnds(pods: readonly Pod[]): void {
  const names = pods.filter((pod) => pod.dataLifetime === 'container').map(({ name }) => name);
  const [node] = names;
  if (node === undefined) return;
  throw new EnvironmentError(
    `${names.join(', ')}: a kill would destroy the store's data, because a new container starts without the files of the old one; mount a volume for the data, or choose other faults, such as partition or pause. If the store is not the pod's first container, name it in the annotation ${defaultContainerAnnotation}`,
    { node },
  );
}

/** Why deleting one of these pods, as `power` does, could not be undone. */
export function whyIrreplaceable(pods: readonly Pod[]): string | undefined {
  const alone = pods.find(({ owner }) => owner === undefined);
  if (alone !== undefined)
    return `${alone.name} has no StatefulSet or other controller that would replace it`;
  const ephemeral = pods.find((pod) => pod.dataLifetime !== 'persistent');
  return ephemeral && `${ephemeral.name} has no persistent volume, so its data would be deleted with it`;
}

/**
 * The replacement for a deleted pod: one with the same name, or another with the same owner. `taken` lists the pods of
 * other nodes.
 */
export function replacementOf(gone: Pod, pods: readonly Pod[], taken: readonly Pod[]): Pod | undefined {
  const free = pods.filter(
    ({ uid, refused }) => refused === undefined && !taken.some((one) => one.uid === uid),
  );
  return (
    free.find(({ name }) => name === gone.name) ??
    free.find(({ owner }) => owner !== undefined && owner === gone.owner)
  );
}
