// Wraps another environment so that its nodes communicate by messages instead of connections.

import type { EnvironmentProvider } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { messageJournal } from './message-journal.ts';
import { messageLinks, missingForMessages } from './message-links.ts';
import type { MessageNetwork } from './message-network.ts';

/** Link capabilities come from the network, and all others from `base`. */
const linkCapabilities = [
  'drop',
  'reset',
  'delay',
  'limit',
  'loss',
  'duplicate',
  'reorder',
  'cut-clients',
  'hold',
];

export function withMessages(base: EnvironmentProvider, network: MessageNetwork): EnvironmentProvider {
  return {
    ...base,
    never: (capability) =>
      linkCapabilities.includes(capability) ? missingForMessages(capability) : base.never?.(capability),
    async up(options) {
      network.reset(options.nodes);
      const journal = messageJournal(options.directory);
      network.onPassed = (message) => journal.add(message);
      network.onMisuse = (node, text) => options.onMisuse?.(new EnvironmentError(text, { node }));
      const environment = await base.up({
        ...options,
        needs: (options.needs ?? []).filter((need) => !linkCapabilities.includes(need)),
      });
      return {
        name: environment.name,
        nodes: environment.nodes,
        net: messageLinks(network),
        lacks: (capability) =>
          linkCapabilities.includes(capability)
            ? missingForMessages(capability)
            : environment.lacks(capability),
        trafficTap: network.tap,
        messageCounts: () => network.counts,
        abandon: () => environment.abandon(),
        async [Symbol.asyncDispose]() {
          await environment[Symbol.asyncDispose]();
          journal.close();
        },
      };
    },
  };
}
