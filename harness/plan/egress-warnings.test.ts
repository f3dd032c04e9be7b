import { expect, it } from 'vitest';
import { egressWarnings } from './egress-warnings.ts';

const compose = { files: [], project: {} };
const db = { images: [], isInternal: true } as const;
const project = { compose, software: { containers: { db, app: { images: [] } } } };

it('names the field if a service has a route out and the adapter has not decided', () => {
  expect(egressWarnings(project, 'docker')).toEqual([expect.stringContaining('add egress: false')]);
  expect(egressWarnings(project, 'sim')).toEqual([]);
  for (const egress of [true, false]) expect(egressWarnings({ ...project, egress }, 'docker')).toEqual([]);
  expect(egressWarnings({ compose, software: { containers: { db } } }, 'docker')).toEqual([]);
});

it.each(['local', 'compose', 'ssh'])('says that --env %s cannot confine nodes', (environment) => {
  expect(egressWarnings({ egress: false }, environment)).toEqual([expect.stringContaining('has no effect')]);
});
