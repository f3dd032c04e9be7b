// How long a pod's data lasts. After a kill, Kubernetes starts a new container, without the files of the old one.

import * as v from 'valibot';
import { isTemporaryDirectory } from '../../../core/temporary-directory.ts';

const mountShape = v.object({
  name: v.string(),
  mountPath: v.string(),
  readOnly: v.optional(v.boolean(), false),
});

const containerShape = v.object({
  name: v.string(),
  volumeMounts: v.optional(v.array(mountShape), []),
  securityContext: v.optional(v.object({ readOnlyRootFilesystem: v.optional(v.boolean()) })),
});

export const storageShape = v.object({
  containers: v.optional(v.array(containerShape), []),
  volumes: v.optional(v.array(v.looseObject({ name: v.string() })), []),
});

/** The data is lost with the container, or with the pod, or it outlives both. */
export type DataLifetime = 'container' | 'pod' | 'persistent';

/** Names the container that `kubectl exec` chooses, which is otherwise the first. */
export const defaultContainerAnnotation = 'kubectl.kubernetes.io/default-container';

const readOnlySources = ['configMap', 'secret', 'projected', 'downwardAPI', 'image'];
const ephemeralSources = ['emptyDir', 'ephemeral', 'csi'];
/** Charts and injected agents mount volumes there for settings, logs and credentials. */
const withoutData =
  /^\/(?:etc|dev|proc|sys)(?:\/|$)|\/(?:logs?|conf|config|secrets|certs|tmp)\/?$|^\/var\/log\//;

/** Assumes that the store is the pod's default container, and uses the most durable volume that it can write to. */
export function dataLifetime(
  { containers, volumes }: v.InferOutput<typeof storageShape>,
  defaultContainer: string | undefined,
): DataLifetime {
  const store = containers.find(({ name }) => name === defaultContainer) ?? containers[0];
  const lifetimeOf = ({ name, mountPath, readOnly }: v.InferOutput<typeof mountShape>): DataLifetime => {
    const volume = volumes.find((each) => each.name === name) ?? {};
    if (readOnly || readOnlySources.some((source) => source in volume)) return 'container';
    if ('persistentVolumeClaim' in volume) return 'persistent';
    if (isTemporaryDirectory(mountPath) || withoutData.test(mountPath)) return 'container';
    return ephemeralSources.some((source) => source in volume) ? 'pod' : 'persistent';
  };
  const lifetimes = store?.volumeMounts.map(lifetimeOf) ?? [];
  if (lifetimes.includes('persistent')) return 'persistent';
  const hasNoOwnFiles = store?.securityContext?.readOnlyRootFilesystem === true;
  return lifetimes.includes('pod') || hasNoOwnFiles ? 'pod' : 'container';
}
