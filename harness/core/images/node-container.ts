// The container of one node, in a system whose nodes differ from each other. Pure.

import { posix } from 'node:path';
import type { Mount, NodeContainer } from '../../api/containers.ts';
import { defined } from '../defined.ts';
import { dataVolumeOf, type ImageConfig } from './image-config.ts';

export type { Mount, NodeContainer, Restrictions, Ulimit } from '../../api/containers.ts';

/** The image's configuration as the container changes it. Its `volumes` are the image's, and the node's unshared `volume` mounts. */
export function containerConfig(image: ImageConfig, container: NodeContainer): ImageConfig {
  const { entrypoint, cmd, env, user, workingDirectory, stopSignal, stopGraceMs, mounts = [] } = container;
  const ofImage = image.volumes.filter((path) => !mounts.some(({ target }) => target === path));
  return {
    ...image,
    entrypoint: entrypoint ?? image.entrypoint,
    cmd: cmd ?? (entrypoint === undefined ? image.cmd : []),
    env: { ...image.env, ...env },
    user: user ?? image.user,
    workingDirectory: posix.resolve('/', workingDirectory ?? image.workingDirectory),
    ...defined({ stopSignal, stopGraceMs }),
    healthTiming: { ...image.healthTiming, ...container.healthTiming },
    volumes: [...ofImage, ...mounts.filter(isPlainVolume).map(({ target }) => target)].toSorted(),
  };
}

/** Whether the mount behaves exactly like a VOLUME of the image. */
export function isPlainVolume({ kind, sharedAs }: Mount): boolean {
  return kind === 'volume' && sharedAs === undefined;
}

/** Whether the data directory is a Compose service's volume. It then keeps the owner and mode that Docker gives it. */
export function hasServiceVolume(config: ImageConfig, container: NodeContainer | undefined): boolean {
  return container?.isService === true && dataVolumeOf(config) !== undefined;
}

/** The images that a node can run, as its container changes them. Without `containers`, every node can run all of them. */
export function imagesOfNode<Image extends { readonly name: string; readonly config: ImageConfig }>(
  images: readonly Image[],
  containers: Readonly<Record<string, NodeContainer>> | undefined,
  node: string,
): readonly Image[] {
  if (containers === undefined) return images;
  const container = containers[node];
  if (container === undefined) return [];
  return container.images
    .flatMap((name) => images.find((image) => image.name === name) ?? [])
    .map((image) => ({ ...image, config: containerConfig(image.config, container) }));
}
