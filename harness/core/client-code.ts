import { AsyncLocalStorage } from 'node:async_hooks';

/**
 * The client function, with file and line, that started the current asynchronous work. A socket error's stack names no user
 * file, so this is the only record of where the socket was opened.
 */
export const clientCode = new AsyncLocalStorage<string>();
