// Resolves an image's USER against its /etc/passwd and /etc/group, as a container engine does. Pure.

export interface ImageUser {
  readonly uid: number;
  /** The primary group first. */
  readonly gids: readonly [number, ...number[]];
  readonly home: string;
}

/** `spec` is `USER[:GROUP]`, and empty for root. Undefined if it or `addedGroups` has a name that the files lack. */
export function resolveUser(
  spec: string,
  passwd: string,
  group: string,
  addedGroups: readonly string[] = [],
): ImageUser | undefined {
  const [userName = '', groupName = ''] = spec.split(':');
  const groups = rowsOf(group);
  const account = findRow(rowsOf(passwd), userName || '0');
  const uid = Number(account?.[2] ?? (userName || 0));
  const gid = Number(groupName === '' ? (account?.[3] ?? 0) : (findRow(groups, groupName)?.[2] ?? groupName));
  const added = addedGroups.map((each) => Number(findRow(groups, each)?.[2] ?? each));
  if (![uid, gid, ...added].every(Number.isInteger)) return undefined;
  // An explicit group replaces the supplementary ones.
  const name = groupName === '' ? account?.[0] : undefined;
  const others = groups.filter((row) => name !== undefined && row[3]?.split(',').includes(name));
  return { uid, gids: [gid, ...others.map((row) => Number(row[2])), ...added], home: account?.[5] || '/' };
}

function rowsOf(text: string): readonly (readonly string[])[] {
  return text.split('\n').map((line) => line.split(':'));
}

function findRow(rows: readonly (readonly string[])[], nameOrId: string): readonly string[] | undefined {
  return rows.find(([name, , id]) => name === nameOrId || id === nameOrId);
}
