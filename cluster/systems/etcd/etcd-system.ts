import type { SystemDefinition } from '../../../harness/core/system.ts';
import { storeSystem } from '../../adapter/store-system.ts';
import { type EtcdOptions, etcd } from './etcd.ts';

export function etcdSystem(options: EtcdOptions = {}, image?: string): SystemDefinition {
  return {
    ...storeSystem(etcd(options), undefined, image),
    isKnownRaft: true,
    async stop(node) {
      // After SIGTERM a leader waits 7 s for a successor, and all nodes are stopping.
      await node.signal('SIGKILL');
    },
  };
}
