// `faultline demo`: short scenarios about consensus, with the real node program in the simulator.

import type { Demo } from '../../cluster/built-in/demos/demo.ts';
import { demos } from '../../cluster/built-in/demos/registry.ts';
import { wrappedText } from '../../reports/text/wrap-text.ts';
import { entryNamed } from '../core/unknown-name.ts';
import { print } from '../terminal/runnable-commands.ts';
import { helpWidth } from '../terminal/terminal.ts';

/** Without a name it lists the demos. Throws UsageError for an unknown name, and an Error where a demo ends unexpectedly. */
export async function demoCommand(name: string | undefined): Promise<number> {
  if (name === undefined) {
    write(list());
    return 0;
  }
  await play(entryNamed('demo', name, demos));
  return 0;
}

function list(): readonly string[] {
  const width = Math.max(...demos.map(({ name }) => name.length));
  return [
    'Consensus problems in a simulated cluster, each with and without the bug:',
    '',
    ...demos.map(({ name, title }) => `  ${name.padEnd(width)}  ${title}`),
    '',
    'Show one with: faultline demo NAME',
  ];
}

async function play(demo: Demo): Promise<void> {
  const { name, title, before, after } = demo;
  write([`${name}: ${title}`, '', ...before.flatMap((text) => [wrapped(text), ''])]);
  const played = await demo.scenes();
  for (const [i, scene] of played.entries()) {
    write([`${i + 1}. ${scene.title}`, '', ...scene.trace, '', wrapped(`=> ${scene.outcome}`), '']);
  }
  write(after.flatMap((text) => [wrapped(text), '']));
  const wrong = played.find(({ isAsExpected }) => !isAsExpected);
  if (wrong !== undefined) throw new Error(`the scene "${wrong.title}" did not end as described`);
}

function write(lines: readonly string[]): void {
  print(lines.join('\n'));
}

function wrapped(text: string): string {
  return wrappedText(text, helpWidth());
}
