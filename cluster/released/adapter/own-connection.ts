// An adapter may keep a `connection` of its own on the node, as it could before `node.connection()` existed.

import type { PollWrapper } from '../../adapter/clients/poll-connections.ts';

/**
 * Code such as `node.connection ??= …` mistakes the function for its own connection, which shows when it reads a member that no function
 * has. That call is repeated without the function, and later calls do not get it.
 */
export function allowOwnConnection(): PollWrapper {
  let hasOwnMember = false;
  return (ask) => async (node) => {
    if (!hasOwnMember) {
      const provided = node.connection;
      let [isCalled, isMistaken] = [false, false];
      const call = (): unknown => {
        isCalled = true;
        return provided?.();
      };
      const get = (target: object, member: string | symbol): unknown => {
        if (typeof member === 'string' && member !== 'then' && !(member in target))
          isMistaken = hasOwnMember = !isCalled;
        return Reflect.get(target, member);
      };
      try {
        const result = await ask(Object.assign(node, { connection: new Proxy(call, { get }) }));
        if (!isMistaken) return result;
      } catch (error) {
        if (!isMistaken) throw error;
      }
    }
    Reflect.deleteProperty(node, 'connection');
    return ask(node);
  };
}
