// Passes the project's own TypeScript loader, such as tsx, on to the other processes that load the user's files.

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

/** A module that Node.js loads before the script. */
export interface Preload {
  readonly flag: string;
  /** A package, an absolute path or a URL. */
  readonly specifier: string;
}

export interface ProjectLoader {
  /** From NODE_OPTIONS, which child processes inherit. */
  readonly inherited: readonly Preload[];
  readonly fromCommandLine: readonly Preload[];
  /** The settings of common loaders, such as the path of tsconfig.json. */
  readonly variables: Readonly<Record<string, string>>;
}

/** Set once another loader has compiled a user's file. */
export const loaderState = { hasCompiled: false };

/** Empty until a loader has compiled a file, so that a debugger or a tracing agent alone stays in this process. */
export function projectLoader(): ProjectLoader {
  if (!loaderState.hasCompiled) return { inherited: [], fromCommandLine: [], variables: {} };
  const names = Object.keys(process.env).filter((name) => /^(?:TSX|TS_NODE|SWC_NODE)_/.test(name));
  return {
    inherited: parsePreloads(splitNodeOptions(process.env['NODE_OPTIONS'] ?? ''), process.cwd()),
    fromCommandLine: parsePreloads(process.execArgv, process.cwd()),
    variables: Object.fromEntries(names.map((name) => [name, process.env[name] ?? ''])),
  };
}

/** The Node.js flags for a child process that inherits the environment. */
export function loaderFlags(): readonly string[] {
  return projectLoader().fromCommandLine.flatMap(({ flag, specifier }) => [flag, specifier]);
}

/** Relative paths are resolved from `directory`. */
export function parsePreloads(argv: readonly string[], directory: string): readonly Preload[] {
  return argv.flatMap((word, i) => {
    const [, flag, specifier = argv[i + 1]] =
      /^(-r|--require|--import|--loader|--experimental-loader)(?:=(.*))?$/s.exec(word) ?? [];
    if (flag === undefined || specifier === undefined) return [];
    if (!/^\.\.?\//.test(specifier)) return [{ flag, specifier }];
    const path = resolve(directory, specifier);
    return [{ flag, specifier: flag === '-r' || flag === '--require' ? path : pathToFileURL(path).href }];
  });
}

/** As in Node.js, only double quotes group words, and a backslash escapes only between them. */
export function splitNodeOptions(text: string): readonly string[] {
  return (text.match(/(?:"(?:\\.|[^"\\])*"|[^ "])+/g) ?? []).map((word) =>
    word.replaceAll(/"((?:\\.|[^"\\])*)"/g, (_, quoted: string) => quoted.replaceAll(/\\(.)/g, '$1')),
  );
}
