// compose-store.mjs
import { request } from './store.mjs';

export default {
  name: 'my-app',
  compose: './compose.yaml',
  clients: 'app:8080',
  read: ({ url }, key, signal) => request(url, { f: 'read', key }, signal),
  write: ({ url }, key, value, signal) => request(url, { f: 'write', key, value }, signal),
};
