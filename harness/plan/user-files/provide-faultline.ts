// Resolves a user's import of the package where it is installed only globally.

import { createRequire, type ResolveHookSync, registerHooks } from 'node:module';

const ownSpecifier = /^faultline(?:\/|$)/;

/** A package may import itself by name. */
const resolve: ResolveHookSync = (specifier, context, next) =>
  next(specifier, ownSpecifier.test(specifier) ? { ...context, parentURL: import.meta.url } : context);

let isProvided = false;

/** Lets a file import from 'faultline' outside a project that has it installed. */
export function provideFaultline(path: string): void {
  try {
    if (!isProvided) createRequire(path).resolve('faultline');
  } catch {
    registerHooks({ resolve });
    isProvided = true;
  }
}
