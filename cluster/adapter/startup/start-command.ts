// Turns what an adapter's `start` returns into the command for a node.

import type { Command, NodeImage } from '../../../harness/core/environment.ts';
import { AdapterError, UsageError } from '../../../harness/core/errors.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { describeResult } from '../clients/call-results.ts';
import { commandOfAll, type StoreProcesses } from '../nodes/store-processes.ts';

type Started = readonly string[] | StoreProcesses;

/** Throws UsageError if `start` returned anything other than commands. Only an image has a default command. */
export function commandsOf<Connection>(
  store: Store<Connection>,
  view: StoreNode,
  hasImage: boolean,
): Started {
  const started: unknown = store.start(view);
  const isValid = (argv: unknown) => isCommand(argv) && (hasImage || argv.length > 0);
  if (isValid(started)) return started as Started;
  const processes = Array.isArray(started) ? {} : (Object(started) as Readonly<Record<string, unknown>>);
  const names = Object.keys(processes);
  const wrong = names.find((name) => !/^[\w-]+$/.test(name));
  if (wrong !== undefined)
    throw new AdapterError(
      store.name,
      `start returned a process with the invalid name '${wrong}'; use a name such as 'agent'`,
    );
  if (names.length > 0 && Object.values(processes).every(isValid)) return started as Started;
  throw new AdapterError(
    store.name,
    `start must return a command as an array of strings, or several named commands such as { db: ['my-db'], agent: ['my-agent'] }; it returned ${describeResult(started)}`,
  );
}

export function startCommand(started: Started, image: NodeImage | undefined): Command {
  if (isCommand(started)) return commandOf(started, image);
  if (image === undefined) return { argv: commandOfAll(started) };
  const processes = Object.entries(started).map(([name, args]) => {
    const { argv, env = {}, workingDirectory = '/' } = commandOf(args, image);
    const variables = Object.entries(env).map(([variable, value]) => `${variable}=${value}`);
    return [name, ['sh', '-c', 'cd "$0" && exec env "$@"', workingDirectory, ...variables, ...argv]];
  });
  return { argv: commandOfAll(Object.fromEntries(processes)) };
}

/** Leading `NAME=value` words are environment variables. */
function commandOf(args: readonly string[], image: NodeImage | undefined): Command {
  const first = args.findIndex((word) => !isVariable(word));
  const count = first < 0 && image !== undefined ? args.length : Math.max(0, first);
  const env = Object.fromEntries(args.slice(0, count).map((word) => word.split(/=(.*)/s, 2)));
  const command = image?.command(args.slice(count)) ?? { argv: args.slice(count) };
  if (command.argv.length === 0)
    throw new UsageError('start returned no command, and the image has neither ENTRYPOINT nor CMD');
  return { ...command, env: { ...command.env, ...env } };
}

export function isVariable(word: string): boolean {
  return /^\w+=/.test(word);
}

export function isCommand(argv: unknown): argv is readonly string[] {
  return Array.isArray(argv) && argv.every((word) => typeof word === 'string');
}
