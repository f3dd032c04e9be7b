// Replaces the static addresses of a Compose file with those that the nodes have in this run.

import type { Command, Node } from '../../../harness/core/environment.ts';
import type { NodeLayout } from './layout.ts';

export function withRunAddresses(text: string, from: Node, nodes: readonly NodeLayout[]): string {
  return text.replaceAll(/\b\d+(?:\.\d+){3}\b/g, (address) => {
    const owner = nodes.find(({ service }) => service?.staticAddresses.includes(address) === true);
    return owner === undefined ? address : from.peer(owner.name, 'client').host;
  });
}

/** The command of a Compose service's container. */
export function commandWithRunAddresses(command: Command, from: Node, nodes: readonly NodeLayout[]): Command {
  const { env: ofService = {} } = nodes.find(({ name }) => name === from.name)?.service?.container ?? {};
  const env = Object.entries(ofService).map(
    ([name, value]) => [name, withRunAddresses(value, from, nodes)] as const,
  );
  return {
    ...command,
    argv: command.argv.map((word) => withRunAddresses(word, from, nodes)),
    env: { ...command.env, ...Object.fromEntries(env) },
  };
}
