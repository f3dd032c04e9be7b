// The Faultline adapter for your sharded store.
import { clerk, send, servers, unreliable } from './servers.mjs';

export default {
  ...servers,
  name: 'mit-shardkv',
  prepare: (node, signal) => send(node, { f: 'begin' }, signal),
  client: clerk,
  objects: { register: ['read', 'write', 'cas'], set: ['add', 'read'] },
  // The lab has no delete, so a clerk puts the empty string.
  delete: true,
  maxValueBytes: 500_000,
  faults: {
    unreliable,
    rebalance: {
      about: 'removes a group, so that the others take over its shards, then adds it back',
      start: (node, signal) => send(node, { f: 'leave' }, signal),
      stop: (node, signal) => send(node, { f: 'join' }, signal),
    },
  },
};
