import store from './one-writer-client.mjs';

export default { ...store, read: (node, key, signal) => store.read(node, `${key}?cached`, signal) };
