import { expect, test } from 'vitest';
import { Engine } from './engine/engine.ts';
import { fakeEngine, healthy } from './engine/fake-engine.fixture.ts';
import { removeFromEngines } from './remove-from-engines.ts';

const open = (host: string) => Engine.open(undefined, { DOCKER_HOST: host }, '--engines');

test('volumes are removed even if a lost engine still uses the network', async () => {
  await using manager = await fakeEngine((request, query) => {
    if (request === 'GET /containers/json') return { status: 200, body: [] };
    if (request === 'GET /networks') return { status: 200, body: [{ Id: 'net', Scope: 'local' }] };
    if (request === 'DELETE /networks/net')
      return { status: 400, body: { message: 'network net is in use by task t1' } };
    if (request === 'GET /volumes') return { status: 200, body: { Volumes: [{ Name: 'data' }] } };
    if (request === 'DELETE /volumes/data') return { status: 204, body: '' };
    return healthy(request, query);
  });
  const place = { engine: await open(manager.host), entry: 'manager' };
  const removed = removeFromEngines([place], 'ab12', 0, () => Promise.resolve());
  await expect(removed).rejects.toThrow('until the lost engine returns; run "faultline clean" to remove');
  expect(manager.requests).toContain('DELETE /volumes/data');
});

test.each(['first', 'second'])('the %s engine is gone, and the other one is cleaned', async (gone) => {
  const dead = await fakeEngine();
  await using alive = await fakeEngine((request, query) => {
    if (request === 'GET /containers/json') return { status: 200, body: [] };
    if (request === 'GET /networks') return { status: 200, body: [{ Id: 'net', Scope: 'local' }] };
    if (request === 'DELETE /networks/net') return { status: 204, body: '' };
    if (request === 'GET /volumes') return { status: 200, body: { Volumes: [] } };
    return healthy(request, query);
  });
  const lost = { engine: await open(dead.host), entry: 'lost' };
  const kept = { engine: await open(alive.host), entry: 'kept' };
  await dead[Symbol.asyncDispose]();
  const settled: string[] = [];
  const removed = removeFromEngines(
    gone === 'first' ? [lost, kept] : [kept, lost],
    'ab12',
    0,
    async ({ entry }) => {
      settled.push(entry);
    },
  );
  await expect(removed).rejects.toThrow(`${dead.host} (one of --engines): could not list containers`);
  expect(alive.requests).toContain('DELETE /networks/net');
  expect(settled).toEqual(['kept']);
});
