// Tells the adapters that were written for version 0.7 from older ones.

const fieldsOf07 = ['raft', 'raftMessage', 'availableWithMajority', 'strictCas', 'afterEveryStart'];

/** `owner` is an adapter or a role, without the members that are ignored for their shape. */
export function setsFieldOf07(owner: object): boolean {
  return fieldsOf07.some((field) => Reflect.get(owner, field) !== undefined);
}
