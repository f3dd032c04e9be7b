// Overrides members of a user's object without changing it.

/** Inherits from `base`, which may be a class instance. The members are defined and not assigned, since it may be frozen or have getters. */
export function withMembers<Base extends object>(base: Base, members: object): Base {
  return Object.create(base, Object.getOwnPropertyDescriptors(members)) as Base;
}
