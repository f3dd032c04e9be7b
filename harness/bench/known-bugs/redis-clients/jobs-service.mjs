// Accepts jobs and runs them, with BullMQ's default timeouts. Running a job twice does no harm.
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { logError, options, serve } from './serve.mjs';

const connection = new Redis(options.redisUrl, { maxRetriesPerRequest: null }).on('error', logError);
const queue = new Queue('jobs', { connection }).on('error', logError);

async function run({ data }) {
  await sleep(20);
  await connection.sadd('done', data.id);
}

new Worker('jobs', run, { connection, concurrency: 10, maxStalledCount: 100 }).on('error', logError);

serve({
  submit: async ({ id }) => {
    await queue.add('job', { id }, { jobId: `job-${id}`, attempts: 100 });
  },
  done: async () => (await connection.smembers('done')).map(Number),
});
