// The versions of a Compose project's roles, which are tags of their services' image.

import { UsageError } from '../../../harness/core/errors.ts';
import { parseImageReference } from '../../../harness/core/images/image-name.ts';
import type { NodeLayout } from './layout.ts';
import type { StoreWithRoles } from './role-fields.ts';

export interface ServiceVersions {
  /** The image that the Compose file names, with its tag. */
  readonly image: string;
  readonly versions: readonly string[];
  /** The image of the newest version, if it is built or `--image` replaces it. */
  readonly replacement: string | undefined;
}

/** Undefined if the role has no versions. `replaced` has the images of `--image`. Throws UsageError with a clause about the adapter. */
export function serviceVersions(
  adapter: StoreWithRoles,
  role: string,
  layouts: readonly NodeLayout[],
  replaced: ReadonlyMap<string, string>,
): ServiceVersions | undefined {
  const nodes = layouts.filter((node) => node.role === role);
  const versions = adapter.roles?.[role]?.versions ?? inheritedVersions(adapter, nodes, layouts);
  if (versions === undefined) return undefined;
  const unnamed = nodes.find(({ service }) => service?.image === undefined)?.service;
  if (unnamed !== undefined)
    throw new UsageError(
      `has versions, but the service ${unnamed.name} has no image whose tags they could be; add one beside its build, such as image: my-store`,
    );
  const named = distinct(nodes.map(imageNameOf));
  const running = distinct(nodes.map((node) => replaced.get(node.name) ?? containerImageOf(node)));
  const differing = [named, running].find(({ length }) => length > 1);
  if (differing !== undefined)
    throw new UsageError(
      `has versions, but the services of the role ${role} run different images (${differing.join(', ')}); give them the same image, or separate roles`,
    );
  const [image = ''] = named;
  return { image: withTag(image), versions, replacement: running.find((each) => each !== image) };
}

/** The adapter's own versions are those of the image that serves clients, and not those of its database. */
function inheritedVersions(
  { versions }: StoreWithRoles,
  nodes: readonly NodeLayout[],
  layouts: readonly NodeLayout[],
): readonly string[] | undefined {
  if (versions === undefined) return undefined;
  const serving = distinct(layouts.filter(({ servesClients }) => servesClients).map(imageNameOf));
  if (serving.length > 1)
    throw new UsageError(
      `has versions, but its clients connect to several images (${serving.join(', ')}); move versions into the role to upgrade, or give those services the same image`,
    );
  return nodes.some((node) => serving.includes(imageNameOf(node))) ? versions : undefined;
}

/** Without its tag, the image that the project runs would not be among the versions. */
function withTag(image: string): string {
  const { tag, digest } = parseImageReference(image) ?? { tag: '' };
  return (tag ?? digest) === undefined ? `${image}:latest` : image;
}

function imageNameOf(node: NodeLayout): string {
  return node.service?.image ?? containerImageOf(node);
}

function containerImageOf({ service }: NodeLayout): string {
  return service?.container.images.at(-1) ?? '';
}

function distinct(names: readonly string[]): readonly string[] {
  return [...new Set(names)];
}
