// redis-store.mjs
import { Redis } from 'ioredis';

export default {
  name: 'my-redis',
  start({ listen, data }) {
    const [host, port] = listen.client.split(':');
    const address = ['--bind', host, '--port', port, '--protected-mode', 'no'];
    return ['redis-server', ...address, '--dir', data, '--appendonly', 'yes', '--appendfsync', 'always'];
  },
  async connect({ host, port }) {
    // No retries: one call is one attempt.
    const redis = new Redis({ host, port, lazyConnect: true, retryStrategy: null });
    redis.on('error', () => {}); // calls throw the same error
    await redis.connect();
    return redis;
  },
  disconnect: (redis) => redis.disconnect(),
  read: (redis, key) => redis.get(key),
  write: (redis, key, value) => redis.set(key, value),
  definite: ['READONLY', 'LOADING'],
};
