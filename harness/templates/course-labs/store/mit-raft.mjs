// Connects your Raft to Faultline, with a small store on it.
import { send, servers, unreliable } from './servers.mjs';

export default {
  ...servers,
  name: 'mit-raft',
  objects: {
    // The value of a key is a list of numbers. That of a register has one.
    register: { read: async (...call) => (await send(...call))[0], write: send, cas: send },
    set: { add: send, read: send },
  },
  clientsFollowLeader: true,
  faults: { unreliable },
};
