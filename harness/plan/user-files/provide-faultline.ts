// Resolves a user's import of the package where it is installed only globally.

import { createRequire } from 'node:module';
import { installHooks } from './module-hooks.ts';

type Resolve = (specifier: string, context: object) => unknown;

const ownSpecifier = /^faultline(?:\/|$)/;

/** A package may import itself by name. */
function resolve(specifier: string, context: object, next: Resolve): unknown {
  return next(specifier, ownSpecifier.test(specifier) ? { ...context, parentURL: import.meta.url } : context);
}

/** The same hook for `register`, which runs it in a separate thread. */
const hooks = `
let parentURL;
export function initialize(url) { parentURL = url; }
export function resolve(specifier, context, next) {
  return next(specifier, ${ownSpecifier}.test(specifier) ? { ...context, parentURL } : context);
}`;

let isProvided = false;

/** Lets a file import from 'faultline' outside a project that has it installed. */
export function provideFaultline(path: string): void {
  try {
    if (!isProvided) createRequire(path).resolve('faultline');
  } catch {
    installHooks({ resolve }, `data:text/javascript,${encodeURIComponent(hooks)}`, import.meta.url);
    isProvided = true;
  }
}
