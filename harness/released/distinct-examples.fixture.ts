// Selects one copy of the released examples that differ in nothing that they test.

import type { Example } from '../repository/examples.fixture.ts';

/**
 * Takes examples, oldest first. Keeps each that is the first to expect its result from its command line, or the first to have one of
 * its files. Files that differ only in comments count as one.
 */
export function distinctExamples<Kind extends Example>(examples: readonly Kind[]): readonly Kind[] {
  const tested = new Set<string>();
  return examples.filter((example) => {
    const before = tested.size;
    for (const subject of subjectsOf(example)) tested.add(JSON.stringify(subject));
    return tested.size > before;
  });
}

function subjectsOf({ files, setup, command, exitCode, output }: Example): readonly unknown[] {
  return [
    [setup, command, exitCode, output],
    ...Object.entries(files).map(([name, text]) => [name, withoutComments(name, text)]),
  ];
}

function withoutComments(name: string, text: string): string {
  return /\.m[jt]s$/.test(name) ? text.replace(/^ *(?:\/\/.*)?\n/gm, '') : text;
}
