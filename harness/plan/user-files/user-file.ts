// JavaScript and TypeScript files that users write for the command line: systems and checkers.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { placesOf } from '../../core/error-place.ts';
import { errorText } from '../../core/error-text.ts';
import { UsageError } from '../../core/errors.ts';
import { awaiting } from '../../core/process/exit-guard.ts';
import { addSecrets } from '../../core/secrets/known-secrets.ts';
import { secretsOfModule } from './module-secrets.ts';
import { provideFaultline } from './provide-faultline.ts';
import { isTypeScript, load, resolve as resolveTypeScript } from './typescript-hooks.ts';

/** For user code that no setting limits. It is long, because a file may build its store while it is imported. */
export const userCodeTimeoutMs = 1_800_000;

let hasLoaded = false;
let reloads = 0;
let loadsTypeScript = false;

/** Makes later imports evaluate an ES module again. The modules that it imports stay as they are. */
export function reloadUserFiles(): void {
  reloads++;
}

/** Whether this process has run code from a user's file. */
export function hasLoadedUserCode(): boolean {
  return hasLoaded;
}

type Exports = Readonly<Record<string, unknown>>;

export async function defaultExportOf(path: string, flag: string): Promise<unknown> {
  return (await exportsOf(path, flag))['default'];
}

/** `flag` names the file's purpose in messages. Throws UsageError with the line of the error where there is one. */
export async function exportsOf(path: string, flag: string): Promise<Exports> {
  if (!existsSync(path)) throw new UsageError(`${flag} ${path}: does not exist`);
  hasLoaded = true;
  try {
    const text = readFileSync(path, 'utf8');
    addSecrets(secretsOfModule(resolve(path)));
    // A file that calls `import()` may have registered a loader of its own by then.
    if (isTypeScript(path) || /\b(?:from|import)\s*['"][^'"\n]+\.[cm]?ts['"]/.test(text)) enableTypeScript();
    if (/^import (?!type\b)[^;'"]*['"]faultline['"]/m.test(text)) provideFaultline(resolve(path));
    const url = `${pathToFileURL(resolve(path)).href}${reloads === 0 ? '' : `?reload=${reloads}`}`;
    using _ = awaiting(`the import of ${path}`);
    const module = await importInTime(url);
    // The file may have loaded more variables, as from `.env`.
    addSecrets(secretsOfModule(resolve(path)));
    return module;
  } catch (error) {
    throw new UsageError(`${flag} ${path}${whyNotLoaded(path, error)}`, { cause: error });
  }
}

/** An open socket or a timer would keep the process waiting forever for a file that has stalled. */
function importInTime(url: string): Promise<Exports> {
  return new Promise((loaded, reject) => {
    const message = `is still loading after ${userCodeTimeoutMs / 60_000} minutes; check what it awaits`;
    const timer = setTimeout(() => reject(new UsageError(message)), userCodeTimeoutMs).unref();
    import(url).finally(() => clearTimeout(timer)).then(loaded, reject);
  });
}

/** Only when it is needed, because hooks slow down every import. */
function enableTypeScript(): void {
  if (loadsTypeScript) return;
  registerHooks({ resolve: resolveTypeScript, load });
  process.setSourceMapsEnabled(true);
  loadsTypeScript = true;
}

/** The reason, with the line where it is known. */
function whyNotLoaded(path: string, error: unknown): string {
  const { code, name } = Object(error) as NodeJS.ErrnoException;
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION')
    return `: Node ${process.versions.node} cannot load it; use a JavaScript file with the extension .mjs`;
  const line =
    error instanceof SyntaxError
      ? syntaxErrorLine(path, error)
      : placesOf(error).find(({ file }) => file === resolve(path))?.line;
  const place = line === undefined ? '' : `:${line}`;
  const message = errorText(error).split('\n')[0];
  // From a function of this package that the file calls, such as defineConfig.
  return name === 'UsageError' ? `${place}: ${message}` : `${place}: cannot be loaded: ${name}: ${message}`;
}

/** Undefined: the error is in a file that this one imports. */
function syntaxErrorLine(path: string, { stack = '' }: SyntaxError): number | undefined {
  const place = /^(.*):(\d+)$/m.exec(isTypeScript(path) ? stack : checkedByNode(path));
  return place === null || place[1] !== resolve(path) ? undefined : Number(place[2]);
}

/** Node reports the line of a syntax error in JavaScript only on stderr. It cannot check TypeScript. */
function checkedByNode(path: string): string {
  return spawnSync(process.execPath, ['--check', resolve(path)], { encoding: 'utf8' }).stderr;
}
