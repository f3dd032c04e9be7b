// Finds the adapters of the project in the working directory by their text, without running any of its code.

import { type Dirent, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { readOrUndefined } from '../../core/process/os-process.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { adapterHere } from '../../plan/user-files/system-file.ts';
import { configIn } from './load-config.ts';

const maxDepth = 3;
/** A larger file is a bundle. */
const maxBytes = 200_000;
const skippedDirectory =
  /^(?:\.|faultline-(?:runs|corpus|findings)$|(?:node_modules|dist|build|target|vendor)$)/;
/** In a checkout of Faultline, these hold the bundled adapters, the examples and the templates. */
const ownDirectories = ['cluster', 'docs', 'harness'].map((name) => scriptPath(`../${name}`));
const sourceFile = /(?<!\.(?:config|test|spec|d))\.[cm]?[jt]s$/;

const defaultExport =
  /^\s*(?:export default(?! (?:async )?(?:class|function)\b)|module\.exports\s*=|export \{[^}]*\bdefault\b)/m;
const member = (names: string): RegExp => new RegExp(String.raw`(?<![.\w])(?:${names})["']?\s*[:(,}]`);
const ownMark = /\bdefineAdapter\b|\bfaultline["']?:\s*["']\d|\bopenClient\b/;
const startsNodes = member('start|image|compose|roles');
const makesCalls = member('read|objects|actions|always|eventually|client');

/** A file with the name that `init` gives an adapter is the only one, unless it looks like none while others do. */
export function findAdapters(): readonly string[] {
  const named = adapterHere();
  if (named !== undefined && looksLikeAdapter(named)) return [named];
  const found = sourcesIn('.', maxDepth).filter(looksLikeAdapter);
  return found.length === 0 && named !== undefined ? [named] : found;
}

function looksLikeAdapter(path: string): boolean {
  const own = textOf(path);
  if (!defaultExport.test(own)) return false;
  const text = own + importedBase(own, path);
  return ownMark.test(text) || (startsNodes.test(text) && makesCalls.test(text));
}

/** The text of the module that `export default make(…)` or `export default { ...base }` builds on. */
function importedBase(text: string, path: string): string {
  const [, name] = /export default (?:\{[^;]*?\.\.\.)?(\w+)/.exec(text) ?? [];
  if (name === undefined) return '';
  const [, file] = new RegExp(String.raw`import [^'"]*\b${name}\b[^'"]*['"](\.[^'"]+)`).exec(text) ?? [];
  return file === undefined ? '' : textOf(join(dirname(path), file));
}

function textOf(path: string): string {
  const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  return size > maxBytes ? '' : (readOrUndefined(path) ?? '');
}

/** A directory with its own configuration file is another project. */
function sourcesIn(directory: string, depth: number): readonly string[] {
  return entriesOf(directory).flatMap((entry) => {
    const path = `${directory}/${entry.name}`;
    if (entry.isFile()) return sourceFile.test(entry.name) ? path : [];
    if (ownDirectories.includes(resolve(path))) return [];
    const isSearched = entry.isDirectory() && depth > 0 && !skippedDirectory.test(entry.name);
    return isSearched && configIn(path) === undefined ? sourcesIn(path, depth - 1) : [];
  });
}

/** Empty for a directory that this user may not read. */
export function entriesOf(directory: string): readonly Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}
