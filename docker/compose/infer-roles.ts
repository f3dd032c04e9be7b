// Infers roles from the names of Compose services. Pure.

/** A trailing number, or a single letter after a separator. */
const counter = String.raw`(?:[-_.]?\d+|[-_.][a-z])`;
const counters = new RegExp(`(?<=.)${counter}+$`, 'i');
const lastCounter = new RegExp(`(?<=.)${counter}$`, 'i');
const byName = new Intl.Collator('en', { numeric: true }).compare;

/**
 * Services by role: `etcd1` and `etcd2` are `etcd`. Two counters name a shard and its replica, so `shard1-a` and `shard2-a` are
 * in different roles. A service without siblings is a role of its own name.
 */
export function inferRoles(services: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const families = Map.groupBy(services.toSorted(byName), (name) => stem(name, counters));
  const roles = [...families].flatMap(([family, members]) => {
    const shards = Map.groupBy(members, (name) => stem(name, lastCounter));
    const isSharded =
      shards.size > 1 && [...shards].some(([shard, { length }]) => shard !== family && length > 1);
    return isSharded ? [...shards] : [[family, members] as const];
  });
  return new Map(
    roles.map(([role, members]) => [members.length === 1 ? (members[0] ?? role) : role, members]),
  );
}

function stem(name: string, suffix: RegExp): string {
  return name.replace(suffix, '');
}
