// The adapter of one role, and the software that the nodes of all roles need.

import { resolve } from 'node:path';
import type { ImageBuild, NodeSoftware } from '../../../harness/core/environment.ts';
import { UsageError } from '../../../harness/core/errors.ts';
import { isImageArchive, isImageName } from '../../../harness/core/images/image-name.ts';
import type { NodeContainer } from '../../../harness/core/images/node-container.ts';
import type { Store } from '../adapter.ts';
import { withMembers } from '../with-members.ts';
import { type NodeLayout, named } from './layout.ts';
import { nodeHooks, type StoreWithRoles } from './role-fields.ts';
import type { ServiceVersions } from './service-versions.ts';

/** A role with an image of its own inherits none of these. */
const imageFields = ['start', 'image', 'dockerfile', 'context', 'versions', 'packages'] as const;

/** The adapter with the role's fields in place of its own. `nodes` are the role's, and `tagged` has the versions of its services. */
export function roleAdapter(
  adapter: StoreWithRoles,
  role: string,
  nodes: readonly NodeLayout[],
  tagged: ServiceVersions | undefined,
): Store {
  const { ports = adapter.ports, ...fields } = adapter.roles?.[role] ?? {};
  const hasOwnImage = fields.image !== undefined || fields.dockerfile !== undefined;
  const withheld = [
    ...(nodes.some(({ servesClients }) => servesClients) ? [] : nodeHooks),
    ...(hasOwnImage ? imageFields : []),
  ];
  const portNames = Array.isArray(ports)
    ? ports
    : Object.keys(ports ?? {}).filter((name) => name !== 'client' && name !== 'peer');
  const store = withMembers(adapter as Store, {
    ...Object.fromEntries(withheld.map((field) => [field, undefined])),
    ...(fields.dockerfile !== undefined && { image: `${role.toLowerCase()}-build` }),
    ...fields,
    ...(adapter.compose !== undefined && { image: tagged?.image, versions: tagged?.versions }),
    ports: portNames,
  });
  const hasDefaultCommand = adapter.compose !== undefined || (store.image ?? store.versions) !== undefined;
  return store.start === undefined && hasDefaultCommand ? Object.assign(store, { start: () => [] }) : store;
}

/** The images of `--image app=my-app:2,db=./db.tar`, by node. A system with one role needs no name. Throws UsageError. */
export function replacedImages(
  text: string | undefined,
  nodes: readonly NodeLayout[],
): ReadonlyMap<string, string> {
  const roles = [...new Set(nodes.map(({ role }) => role))];
  const entries = (text?.split(',') ?? []).flatMap((entry) => {
    const [, name = roles.length === 1 ? roles[0] : undefined, image = ''] =
      /^(?:([\w.-]+)=)?(.*)$/s.exec(entry.trim()) ?? [];
    if (name === undefined)
      throw new UsageError(
        `--image: say which of ${roles.join(', ')} runs it, as in --image ${roles[0]}=${image}`,
      );
    if (!isImageName(image))
      throw new UsageError(
        `--image: "${image}" is not an image name, such as my-store:1.4 or ./my-store.tar`,
      );
    const located = isImageArchive(image) ? resolve(image) : image;
    return named(name, nodes, '--image').map((node) => [node.name, located] as const);
  });
  return new Map(entries);
}

/** `ofRole` returns what a role needs by itself, and `replaced` has the images of `--image`. Undefined if no role needs anything. */
export function softwareOfRoles(
  nodes: readonly NodeLayout[],
  ofRole: (role: string) => NodeSoftware,
  replaced: ReadonlyMap<string, string>,
): NodeSoftware | undefined {
  const containers: Record<string, NodeContainer> = {};
  const builds: Record<string, ImageBuild> = {};
  const plain: NodeSoftware[] = [];
  for (const { name, role, service } of nodes) {
    const software = ofRole(role);
    const { images, dockerfile, context } = software;
    const container = service?.container ?? (images && { images });
    if (container === undefined) {
      plain.push(software);
      continue;
    }
    // A role with an image or with versions already has the replacement among its images.
    const replacement = replaced.get(name);
    containers[name] = {
      ...container,
      ...(service && { aliases: service.aliases[name] ?? [] }),
      images: images ?? (replacement === undefined ? container.images : [replacement]),
    };
    const build = service?.build ?? (dockerfile === undefined ? undefined : { dockerfile, context });
    if (build !== undefined) builds[container.images.at(-1) ?? ''] = build;
  }
  const packages = [...new Set(plain.flatMap((software) => software.packages ?? []))];
  const debian = plain[0]?.debian;
  const base = {
    ...plain.find(({ dockerfile }) => dockerfile !== undefined),
    ...(packages.length > 0 && { packages }),
    ...(debian && { debian }),
  };
  const images = [...new Set(Object.values(containers).flatMap((container) => container.images))];
  if (images.length > 0) return { ...base, images, builds, containers };
  return Object.keys(base).length > 0 ? base : undefined;
}
