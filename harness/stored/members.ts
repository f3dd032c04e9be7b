// Helpers for migrations, which see a file before its schema does and so must not throw on a damaged one. Pure.

export type Members = Readonly<Record<string, unknown>>;

export function isObject(stored: unknown): stored is Members {
  return typeof stored === 'object' && stored !== null && !Array.isArray(stored);
}

/** Empty for anything but an object. */
export function membersOf(stored: unknown): Members {
  return isObject(stored) ? stored : {};
}

/** Empty for anything but an array. */
export function elementsOf(stored: unknown): readonly unknown[] {
  return Array.isArray(stored) ? stored : [];
}

export function omit(stored: Members, ...names: readonly string[]): Members {
  return Object.fromEntries(Object.entries(stored).filter(([name]) => !names.includes(name)));
}

/** Applies a migration to an object, and leaves anything else to the schema. */
export function ifObject(stored: unknown, migrate: (members: Members) => Members): unknown {
  return isObject(stored) ? migrate(stored) : stored;
}

/** Applies a migration to each object in an array, and leaves anything else to the schema. */
export function eachObject(stored: unknown, migrate: (members: Members) => Members): unknown {
  return Array.isArray(stored) ? stored.map((each) => ifObject(each, migrate)) : stored;
}

/** Replaces the members that are present, each by the function of its name. */
export function update(
  stored: Members,
  migrations: Readonly<Record<string, (value: unknown) => unknown>>,
): Members {
  const changed = Object.entries(migrations).filter(([name]) => stored[name] !== undefined);
  return {
    ...stored,
    ...Object.fromEntries(changed.map(([name, migrate]) => [name, migrate(stored[name])])),
  };
}
