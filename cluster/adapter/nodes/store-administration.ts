// Administrative commands, implemented by an adapter's functions.

import { EnvironmentError } from '../../../harness/core/errors.ts';
import type { Administration, System } from '../../../harness/core/system.ts';
import type { Store } from '../adapter.ts';
import { type Cluster, called, until } from './admin-calls.ts';
import { storeMembership } from './store-membership.ts';

export function storeAdministration<Connection>(
  store: Store<Connection>,
  cluster: Cluster,
  leaders: System['leaders'],
): { readonly administration?: Administration } {
  if (store.leave === undefined && store.transferLeadership === undefined && store.takeSnapshot === undefined)
    return {};
  return {
    administration: {
      ...(store.leave && storeMembership(store, cluster)),
      ...(store.transferLeadership && {
        async handOver(to, nodes, signal) {
          const leading = async () => ((await leaders?.(nodes, signal)) ?? []).map(({ node }) => node);
          const [former] = await leading();
          const from = nodes.find(({ name }) => name === former);
          if (from === undefined) throw new EnvironmentError('no node claims to be the leader');
          await called('transferLeadership', signal, (fresh) =>
            store.transferLeadership?.(cluster.viewOf(from), cluster.viewOf(to), fresh),
          );
          await until(store, to, signal, async () => {
            const now = await leading();
            if (now.length === 0 || now.includes(from.name))
              throw new EnvironmentError('transferLeadership returned, but leads shows no new leader');
          });
        },
      }),
      ...(store.takeSnapshot && {
        snapshots: {
          async take(node, signal) {
            await called('takeSnapshot', signal, (fresh) =>
              store.takeSnapshot?.(cluster.viewOf(node), fresh),
            );
          },
        },
      }),
    },
  };
}
