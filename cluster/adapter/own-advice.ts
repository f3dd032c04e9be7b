// Says how to keep an adapter's helpers and state apart from its fields.

/** Such as `write own: { pool } and use this.own.pool`. `owner` has the members, and is an adapter, a role or a fault. */
export function ownAdvice(owner: object, names: readonly string[]): string {
  const keys = names.map((name) => (isIdentifier(name) ? name : `'${name}': …`));
  const [first = ''] = names;
  const access = isIdentifier(first) ? `.${first}` : `['${first}']`;
  return `write own${isClassInstance(owner) ? ' =' : ':'} { ${keys.join(', ')} } and use this.own${access}`;
}

/** For a member that has a field's name, but may not be meant as that field. */
export function ifOwnAdvice(owner: object, name: string): string {
  return `If it is your own helper or state, ${ownAdvice(owner, [name])}`;
}

function isIdentifier(name: string): boolean {
  return /^[A-Za-z_$][\w$]*$/.test(name);
}

function isClassInstance({ constructor }: object): boolean {
  return String(constructor).startsWith('class');
}
