import { expect, it } from 'vitest';
import type { ServiceConfig } from '../../../docker/compose/compose-config.ts';
import { composeServices } from '../../../docker/compose/compose-services.ts';
import { planTest } from '../../../harness/plan/plan-test.ts';
import { readAdapter } from '../read-adapter.ts';
import { buildSystem } from '../store-system.ts';

type Services = Readonly<Record<string, ServiceConfig>>;

const app = { image: 'shop:1.5' };
const build = { context: '/shop' };
const shop: Services = { app1: app, app2: app, worker: app, db: { image: 'postgres:16' } };
const versions = ['1.4', '1.5'];

function systemOf(fields: object, services = shop, image?: string) {
  const subject = 'the adapter';
  const calls = { read: () => null, write: () => {} };
  const adapter = readAdapter(
    { name: 'shop', compose: 'c.yaml', clients: 'app:80', ...calls, ...fields },
    subject,
  );
  return buildSystem(adapter, { subject, image, services: composeServices({ services }, new Map()) });
}

function imagesOf(...args: Parameters<typeof systemOf>): Readonly<Record<string, string>> {
  const containers = Object.entries(systemOf(...args).software?.containers ?? {});
  return Object.fromEntries(containers.map(([node, { images }]) => [node, images.join(' ')]));
}

it("gives the adapter's versions to the services with the image that serves clients", () => {
  const both = 'shop:1.4 shop:1.5';
  expect(imagesOf({ versions })).toEqual({ app1: both, app2: both, worker: both, db: 'postgres:16' });
});

it('upgrades each role between its own versions', () => {
  const system = systemOf({ versions, roles: { db: { versions: ['15'] }, worker: { versions: [] } } });
  expect(planTest({ workload: 'register', system, nemesis: ['upgrade'] }).summary.upgrade?.roles).toEqual([
    { role: 'app', from: '1.4', to: '1.5' },
    { role: 'db', from: '15', to: '16' },
  ]);
  expect(system.software?.images).toEqual(['shop:1.4', 'shop:1.5', 'postgres:15', 'postgres:16']);
});

it('accepts whole image names, and replaces the newest version with --image', () => {
  expect(imagesOf({ versions: ['old/shop:1.0', '1.5'] }, shop, 'app=ci:7')).toMatchObject({
    app1: 'old/shop:1.0 ci:7',
    worker: 'old/shop:1.0 shop:1.5',
  });
});

it('ends with the image that the project runs, also if that has no tag', () => {
  expect(imagesOf({ versions }, { app: { image: 'shop' } })).toEqual({
    app: 'shop:1.4 shop:1.5 shop:latest',
  });
  expect(imagesOf({ versions: ['1.4'] }, { app: { image: 'shop', build } })).toEqual({
    app: 'shop:1.4 app-build',
  });
});

it('builds only the newest version', () => {
  const { software } = systemOf({ versions }, { app: { ...app, build }, worker: app });
  expect(software?.images).toEqual(['shop:1.4', 'app-build']);
  expect(Object.keys(software?.builds ?? {})).toEqual(['app-build']);
});

it.each<[string, object, Services, string?]>([
  ['the service app has no image whose tags they could be', {}, { app: { build } }],
  ['connect to several images (shop:1.5, postgres:16)', { clients: ['app:80', 'db:5432'] }, shop],
  [
    'role app run different images (shop:1.5, shop:1.4)',
    { clients: 'app1:80' },
    { app1: app, app2: { image: 'shop:1.4' } },
  ],
  ['role app run different images (ci:7, shop:1.5)', {}, shop, 'app1=ci:7'],
  ['the image is shop:1.4, but versions lists 1.5 as the newest', {}, { app: { image: 'shop:1.4' } }],
])('refuses versions: %s', (message, fields, services, image) => {
  expect(() => systemOf({ versions, ...fields }, services, image)).toThrow(message);
});
