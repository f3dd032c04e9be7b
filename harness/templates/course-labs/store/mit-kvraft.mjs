// Connects your key-value store to Faultline.
import { clerk, servers, unreliable } from './servers.mjs';

export default {
  ...servers,
  name: 'mit-kvraft',
  client: clerk,
  objects: { register: ['read', 'write', 'cas'], set: ['add', 'read'] },
  faults: { unreliable },
};
