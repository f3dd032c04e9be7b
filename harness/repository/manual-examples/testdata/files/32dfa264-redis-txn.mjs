// redis-txn.mjs
import redisStore from './redis-store.mjs';

async function txn(redis, { value: steps }) {
  const transaction = redis.multi();
  for (const [f, key, element] of steps) {
    if (f === 'append') transaction.rpush(key, element);
    else transaction.lrange(key, 0, -1);
  }
  const replies = await transaction.exec();
  return steps.map(([f, key, element], index) => {
    const [error, list] = replies[index];
    if (error) throw error;
    return [f, key, f === 'append' ? element : list.map(Number)];
  });
}

export default { ...redisStore, objects: { append: { txn } } };
