// python-store.mjs
import store from './store.mjs';

export default {
  name: 'my-store',
  start: store.start,
  client: ({ host, port }) => ['python3', `${import.meta.dirname}/client.py`, `${host}:${port}`],
  objects: { register: ['read', 'write'] },
  delete: true,
  maxValueBytes: 1_000_000,
};
