// The module hooks through which Node.js imports users' TypeScript files. They work with `register` and with `registerHooks`.

import { readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { loaderMark } from '../../core/process/project-loader.ts';
import { transpile } from './transpile.ts';

interface ResolveContext {
  readonly parentURL?: string | undefined;
}

interface LoadContext {
  readonly format?: string | null | undefined;
}

type Next<Context> = (subject: string, context: Context) => unknown;

let mark = loaderMark;
/** The URLs that the project's loader has compiled to CommonJS, and all that they require. */
const leftToLoader = new Set<string>();

/** In a separate thread, the hooks get the main thread's mark. */
export function initialize(shared: Uint8Array): void {
  mark = shared;
}

export function isTypeScript(path: string): boolean {
  return /\.[cm]?ts$/.test(path);
}

const isTypeScriptUrl = (url: string): boolean => url.startsWith('file:') && isTypeScript(fileURLToPath(url));

/** As for the compiler, `./client.js` and `./client` may stand for `./client.ts`. */
export function resolve(specifier: string, context: ResolveContext, next: Next<ResolveContext>): unknown {
  const { parentURL = '' } = context;
  if (leftToLoader.has(parentURL))
    return andThen(next(specifier, context), (resolved) => {
      leftToLoader.add((resolved as { url: string }).url);
      return resolved;
    });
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

export function load(url: string, context: LoadContext, next: Next<LoadContext>): unknown {
  if (!isTypeScriptUrl(url) || leftToLoader.has(url)) return next(url, context);
  const path = fileURLToPath(url);
  // Node.js merges what `next` gets into `context`.
  const { format } = context;
  return andThen(next(url, { ...context, format: 'module' }), (loaded) => {
    const text = readFileSync(path, 'utf8');
    if (String((loaded as { source?: unknown }).source) === text) return transpile(path, text);
    // The project's loader, such as tsx, has compiled the file.
    mark[0] = 1;
    if (format?.startsWith('commonjs') !== true || !needsCommonJs(path, text)) return loaded;
    leftToLoader.add(url);
    return next(url, { ...context, format });
  });
}

/** `next` returns a promise only in a separate thread. */
function andThen(result: unknown, use: (value: unknown) => unknown): unknown {
  return result instanceof Promise ? result.then(use) : use(result);
}

/** Other files are ES modules in any project, as they are without a loader. */
function needsCommonJs(path: string, text: string): boolean {
  const usesItsScope = /\brequire\(|\bmodule\.exports\b|\b__(?:dir|file)name\b/.test(text);
  const needsModule = /\bimport\.meta\b|^(?:\w[^{>\n]*)?\bawait\b/m.test(text);
  return path.endsWith('.cts') || (usesItsScope && !needsModule);
}

function isFile(url: URL): boolean {
  try {
    return statSync(url).isFile();
  } catch {
    return false;
  }
}
