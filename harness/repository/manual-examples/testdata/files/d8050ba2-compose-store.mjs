// compose-store.mjs
import { request } from './store.mjs';

export default {
  faultline: '0.10',
  name: 'my-app',
  compose: './compose.yaml',
  clients: 'app:8080',
  egress: false, // Services reach only each other.
  read: ({ url }, key, signal) => request(url, { f: 'read', key }, signal),
  write: ({ url }, key, value, signal) => request(url, { f: 'write', key, value }, signal),
};
