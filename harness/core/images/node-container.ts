// The container of one node, in a system whose nodes differ from each other. Pure.

import { posix } from 'node:path';
import { defined } from '../defined.ts';
import type { HealthTiming, ImageConfig } from './image-config.ts';

export interface NodeContainer {
  /** The entries of the software's `images` that this node can run, oldest first. */
  readonly images: readonly string[];
  /** Replaces the image's ENTRYPOINT, and discards its CMD. */
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  /** Added to the image's variables. */
  readonly env?: Readonly<Record<string, string>>;
  readonly user?: string;
  /** Supplementary groups, as names or IDs. */
  readonly groups?: readonly string[];
  readonly workingDirectory?: string;
  readonly stopSignal?: number;
  readonly stopGraceMs?: number;
  /** Overrides the image's, member by member. */
  readonly healthTiming?: HealthTiming;
  readonly ulimits?: readonly Ulimit[];
  /** Default: the node's name. */
  readonly hostname?: string;
  /** Names that resolve to this node besides its own. Several nodes may have the same alias. */
  readonly aliases?: readonly string[];
  /** Set for a Compose service. It looks up other nodes by DNS, and its own names do not resolve between an exit and the next start. */
  readonly isService?: true;
  /** Lines of its /etc/hosts. The address `host-gateway` stands for the Docker host. */
  readonly extraHosts?: readonly { readonly name: string; readonly address: string }[];
  readonly dnsSearch?: readonly string[];
  /** Set if it may reach only the other nodes, whatever the adapter's `egress` says. */
  readonly isInternal?: true;
  /** Outer mounts come before those inside them. */
  readonly mounts?: readonly Mount[];
}

/** A resource limit, named as in `docker run --ulimit`. -1 means unlimited. */
export interface Ulimit {
  readonly name: string;
  readonly soft: number;
  readonly hard: number;
}

/** Every mount belongs to the run, and ends with it. */
export interface Mount {
  readonly target: string;
  /**
   * `volume`: a directory that starts with the image's files at `target`. `directory`: one that hides them. `file`: a single file.
   * `tmpfs`: a directory in memory, which is empty whenever the node's process starts.
   */
  readonly kind: 'volume' | 'directory' | 'file' | 'tmpfs';
  /** The mount options of a `tmpfs`, such as `size=64m,mode=1777`. */
  readonly options?: string;
  /** A path on this machine, which is copied into the mount before the first start and is never written. */
  readonly copyOf?: string;
  /** Mounts with the same key are one directory or file, which several nodes share. */
  readonly sharedAs?: string;
}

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
