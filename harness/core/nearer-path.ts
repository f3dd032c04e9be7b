import { relative } from 'node:path';

/** The path relative to the working directory, unless that would start with `..`. */
export function nearerPath(path: string): string {
  const short = relative(process.cwd(), path);
  return short === '' || short.startsWith('..') ? path : short;
}
