// redis-scores.mjs
import redisStore from './redis-store.mjs';

export default {
  ...redisStore,
  objects: {
    highscore: {
      submit: (redis, { key, value }) => redis.zadd('scores', 'GT', value, key),
      best: async (redis, { key }) => JSON.parse(await redis.zscore('scores', key)),
    },
  },
};
