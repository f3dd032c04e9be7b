// The Faultline adapter for your Raft, with a small key-value store on top.
import { send, servers, unreliable } from './servers.mjs';

export default {
  ...servers,
  name: 'mit-raft',
  objects: {
    // Each key holds a list of numbers; a register is a list of one.
    register: { read: async (...call) => (await send(...call))[0], write: send, cas: send },
    set: { add: send, read: send },
  },
  delete: (node, key, signal) => send(node, { f: 'delete', key }, signal),
  maxValueBytes: 500_000,
  clientsFollowLeader: true,
  faults: { unreliable },
};
