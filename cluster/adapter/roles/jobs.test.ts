import { expect, it } from 'vitest';
import { composeServices } from '../../../docker/compose/compose-services.ts';
import { mayBeJob } from './jobs.ts';

it('does not take a server for a job, whose clean exit would be no crash', () => {
  const services = composeServices(
    {
      services: {
        app: { ports: [{ target: 80 }], depends_on: { cache: {}, migrate: {} } },
        cache: {},
        db: { healthcheck: { test: ['CMD', 'true'] } },
        worker: { restart: 'unless-stopped' },
        migrate: {},
        'make-bucket': { restart: 'on-failure' },
      },
    },
    new Map(),
  );
  expect(services.filter((each) => mayBeJob(each, services)).map(({ name }) => name)).toEqual([
    'migrate',
    'make-bucket',
  ]);
});
