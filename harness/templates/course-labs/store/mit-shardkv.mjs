// Connects your sharded store to Faultline.
import { clerk, send, servers, unreliable } from './servers.mjs';

export default {
  ...servers,
  name: 'mit-shardkv',
  prepare: (node, signal) => send(node, { f: 'begin' }, signal),
  client: clerk,
  objects: { register: ['read', 'write', 'cas'], set: ['add', 'read'] },
  faults: {
    unreliable,
    rebalance: {
      about: 'a group leaves, so that the others take over its shards, and joins again',
      start: (node, signal) => send(node, { f: 'leave' }, signal),
      stop: (node, signal) => send(node, { f: 'join' }, signal),
    },
  },
};
