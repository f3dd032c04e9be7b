// The module hooks through which Node.js imports users' TypeScript files.

import { readFileSync, statSync } from 'node:fs';
import type { LoadHookSync, ResolveHookSync } from 'node:module';
import { fileURLToPath } from 'node:url';
import { loaderState } from '../../core/process/project-loader.ts';
import { transpile } from './transpile.ts';

/** The URLs that the project's loader has compiled to CommonJS, and all that they require. */
const leftToLoader = new Set<string>();

export function isTypeScript(path: string): boolean {
  return /\.[cm]?ts$/.test(path);
}

const isTypeScriptUrl = (url: string): boolean => url.startsWith('file:') && isTypeScript(fileURLToPath(url));

/** As for the compiler, `./client.js` and `./client` may stand for `./client.ts`. */
export const resolve: ResolveHookSync = (specifier, context, next) => {
  const { parentURL = '' } = context;
  if (leftToLoader.has(parentURL)) {
    const resolved = next(specifier, context);
    leftToLoader.add(resolved.url);
    return resolved;
  }
  if (!/^\.\.?(?:\/|$)/.test(specifier) || !isTypeScriptUrl(parentURL)) return next(specifier, context);
  const candidates = [
    specifier,
    specifier.replace(/\.([cm]?)js$/, '.$1ts'),
    `${specifier}.ts`,
    `${specifier}/index.ts`,
  ];
  const found = candidates.find((each) => isFile(new URL(each, parentURL)));
  return next(found ?? specifier, context);
};

export const load: LoadHookSync = (url, context, next) => {
  if (!isTypeScriptUrl(url) || leftToLoader.has(url)) return next(url, context);
  const path = fileURLToPath(url);
  // Node.js merges what `next` gets into `context`.
  const { format } = context;
  const loaded = next(url, { ...context, format: 'module' });
  const text = readFileSync(path, 'utf8');
  if (Buffer.from(loaded.source as string | Uint8Array).toString() === text) return transpile(path, text);
  // The project's loader, such as tsx, has compiled the file.
  loaderState.hasCompiled = true;
  if (format?.startsWith('commonjs') !== true || !needsCommonJs(path, text)) return loaded;
  leftToLoader.add(url);
  return next(url, { ...context, format });
};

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
