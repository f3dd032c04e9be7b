// Compares the public API with the lines of the released versions.

import type { ApiItem } from './type-lines.fixture.ts';

export interface Differences {
  /** One line for each change that breaks a program or a script. */
  readonly breaks: readonly string[];
  readonly additions: readonly string[];
}

/** The objects that users' functions receive. An adapter may keep a member of its own on them, under any name. */
const receivedMember = /^(?:StoreNode|NodeInRole|StoreEndpoint|ActionContext)\.\w+(?:\?| or undefined)?: /;

/** The types of adapters without a pin. A class that implements one may have a private member under any other name. */
const unpinnedMember = /^(?:Store|StoreRole|StoreWithRoles|Adapter)\.\w+\?: /;

const pathOf = (line: string): string => line.replace(/(?:\?| or undefined)?: .*/, '');

export function compareApi(released: readonly string[], items: readonly ApiItem[]): Differences {
  const old = new Set(released);
  const now = new Set(items.map(({ line }) => line));
  const oldPaths = new Set(released.map(pathOf));
  const oldOwners = new Set(
    released.flatMap((line) => /^(.*?)(?:\?| or undefined)?: (?:object|function)$/.exec(line)?.[1] ?? []),
  );
  const newDemands = items.filter(
    ({ required }) => required && oldOwners.has(required.owner) && !oldPaths.has(required.path),
  );
  const newMembers = [...now].filter((line) => !oldPaths.has(pathOf(line)));
  const newReceived = newMembers.filter((line) => receivedMember.test(line));
  const newUnpinned = newMembers.filter((line) => unpinnedMember.test(line));
  return {
    breaks: [
      ...[...old].filter((line) => !now.has(line)).map((line) => `gone or changed: ${line}`),
      ...newDemands.map(({ line }) => `new, but not optional: ${line}`),
      ...newReceived.map((line) => `new on an object that users receive; pass another argument: ${line}`),
      ...newUnpinned.map((line) => `new without a pin; declare it in PinnedFields: ${line}`),
    ],
    additions: [...now].filter((line) => !old.has(line)).toSorted(),
  };
}
