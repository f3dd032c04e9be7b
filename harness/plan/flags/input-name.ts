// The standard input as a file to read.

/** Replaces `-`. As the file to write it stands for the standard output. */
export const standardStream = '/dev/stdin';

/** The name of an input file in messages. */
export function inputName(path: string): string {
  return path === standardStream ? 'stdin' : path;
}
