// The module hooks through which Node.js imports users' TypeScript files. They work with `register` and with `registerHooks`.

import { readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transpile } from './transpile.ts';

interface ResolveContext {
  readonly parentURL?: string | undefined;
}

type Next<Context> = (subject: string, context: Context) => unknown;

export function isTypeScript(path: string): boolean {
  return /\.[cm]?ts$/.test(path);
}

const isTypeScriptUrl = (url: string): boolean => url.startsWith('file:') && isTypeScript(fileURLToPath(url));

/** As for the compiler, `./client.js` and `./client` may stand for `./client.ts`. */
export function resolve(specifier: string, context: ResolveContext, next: Next<ResolveContext>): unknown {
  const { parentURL = '' } = context;
  if (!/^\.\.?(?:\/|$)/.test(specifier) || !isTypeScriptUrl(parentURL)) return next(specifier, context);
  const candidates = [
    specifier,
    specifier.replace(/\.([cm]?)js$/, '.$1ts'),
    `${specifier}.ts`,
    `${specifier}/index.ts`,
  ];
  const found = candidates.find((each) => isFile(new URL(each, parentURL)));
  return next(found ?? specifier, context);
}

export function load(url: string, context: object, next: Next<object>): unknown {
  if (!isTypeScriptUrl(url)) return next(url, context);
  const path = fileURLToPath(url);
  // A loader that the user has chosen, such as tsx, may have compiled the file already.
  const compile = (loaded: unknown): unknown => {
    const text = readFileSync(path, 'utf8');
    return String((loaded as { source?: unknown }).source) === text ? transpile(path, text) : loaded;
  };
  const loaded = next(url, { ...context, format: 'module' });
  return loaded instanceof Promise ? loaded.then(compile) : compile(loaded);
}

function isFile(url: URL): boolean {
  try {
    return statSync(url).isFile();
  } catch {
    return false;
  }
}
