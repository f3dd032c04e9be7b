// Runs an adapter's setup on a node before its process starts for the first time.

import { errorText } from '../../../harness/core/error-text.ts';
import { AdapterError, EnvironmentError } from '../../../harness/core/errors.ts';
import type { Store, StoreNode } from '../adapter.ts';
import { describeResult } from '../clients/call-results.ts';
import { untilAborted } from '../clients/fresh-signal.ts';

const writeFile = 'mkdir -p "$(dirname "$1")" && printf %s "$2" >"$1"';

/** `join` replaces `setUp` on every node but the first. `rejoin` replaces both on a node that has left the cluster. Resolves to the names in `files`. */
export async function prepareNode<Connection>(
  store: Store<Connection>,
  node: StoreNode,
  step: 'setUp' | 'join' | 'rejoin',
  signal: AbortSignal,
): Promise<readonly string[]> {
  const files: unknown = store.files?.(node) ?? {};
  if (
    typeof files !== 'object' ||
    files === null ||
    Object.values(files).some((text) => typeof text !== 'string')
  ) {
    throw new AdapterError(
      store.name,
      `files returned ${describeResult(files)}; it must return an object that maps file names to contents, such as { 'my.conf': 'port 1' }`,
    );
  }
  for (const [name, text] of Object.entries(files as Record<string, string>)) {
    await node.run(['sh', '-c', writeFile, 'sh', `${node.data}/${name}`, text]);
  }
  try {
    await untilAborted(signal, (fresh) => store[step]?.(node, fresh));
    return Object.keys(files);
  } catch (error) {
    throw new EnvironmentError(`${store.name}: ${step}: ${errorText(error)}`, {
      node: node.name,
      cause: error,
    });
  }
}
