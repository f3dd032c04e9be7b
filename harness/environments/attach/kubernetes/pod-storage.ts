// How long a pod's data lasts. After a kill, Kubernetes starts a new container, without the files of the old one.

import * as v from 'valibot';
import { isTemporaryDirectory } from '../../../core/temporary-directory.ts';

const mountShape = v.object({
  name: v.string(),
  mountPath: v.string(),
  readOnly: v.optional(v.boolean(), false),
});

export const storageShape = v.object({
  containers: v.optional(v.array(v.object({ volumeMounts: v.optional(v.array(mountShape), []) })), []),
  volumes: v.optional(v.array(v.looseObject({ name: v.string() })), []),
});

/** The data is lost with the container, or with the pod, or it outlives both. */
export type DataLifetime = 'container' | 'pod' | 'persistent';

const readOnlySources = ['configMap', 'secret', 'projected', 'downwardAPI', 'image'];
const ephemeralSources = ['emptyDir', 'ephemeral', 'csi'];

/**
 * Assumes that the store uses the most durable volume that it can write to. Sidecars bring ephemeral volumes of their own, so those
 * count only if every container has one.
 */
export function dataLifetime({ containers, volumes }: v.InferOutput<typeof storageShape>): DataLifetime {
  const lifetimeOf = ({ name, mountPath, readOnly }: v.InferOutput<typeof mountShape>): DataLifetime => {
    const volume = volumes.find((each) => each.name === name);
    if (volume === undefined || readOnly || readOnlySources.some((source) => source in volume))
      return 'container';
    if (!ephemeralSources.some((source) => source in volume)) return 'persistent';
    return isTemporaryDirectory(mountPath) ? 'container' : 'pod';
  };
  const lifetimes = containers.map(({ volumeMounts }) => volumeMounts.map(lifetimeOf));
  if (lifetimes.flat().includes('persistent')) return 'persistent';
  return lifetimes.length > 0 && lifetimes.every((each) => each.includes('pod')) ? 'pod' : 'container';
}
