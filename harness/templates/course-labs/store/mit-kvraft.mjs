// The Faultline adapter for your key-value store.
import { clerk, servers, unreliable } from './servers.mjs';

export default {
  ...servers,
  name: 'mit-kvraft',
  client: clerk,
  objects: { register: ['read', 'write', 'cas'], set: ['add', 'read'] },
  // The lab has no delete, so a clerk puts the empty string.
  delete: true,
  maxValueBytes: 500_000,
  faults: { unreliable },
};
