// Logins and proxies from the configuration of the docker client.

import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { buildProxies } from '../images/build-proxies.ts';
import { ensureImage } from '../images/image.ts';
import { readDockerConfig } from './docker-config.ts';
import { Engine } from './engine.ts';
import { fakeEngine, healthy } from './fake-engine.fixture.ts';
import { registryLogin } from './registry-login.ts';

let directory: string;
const base64 = (text: string) => Buffer.from(text).toString('base64');

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-docker-config-'));
  vi.stubEnv('DOCKER_CONFIG', directory);
  vi.stubEnv('PATH', `${directory}${delimiter}${process.env['PATH']}`);
  vi.stubEnv('FAULTLINE_BASE_IMAGE', '');
  for (const name of ['HTTP_PROXY', 'HTTPS_PROXY', 'NO_PROXY', 'ALL_PROXY', 'FTP_PROXY']) {
    vi.stubEnv(name, '');
    vi.stubEnv(name.toLowerCase(), '');
  }
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true, force: true });
});

function configure(config: object): ReturnType<typeof readDockerConfig> {
  writeFileSync(join(directory, 'config.json'), JSON.stringify(config));
  return readDockerConfig();
}

/** `script` receives the registry on standard input. */
function addHelper(name: string, script: string): void {
  const file = join(directory, `docker-credential-${name}`);
  writeFileSync(file, `#!/bin/sh\n${script}\n`);
  chmodSync(file, 0o755);
}

describe('the login of a registry', () => {
  const hub = 'https://index.docker.io/v1/';

  it('comes from the configuration file', async () => {
    const config = configure({
      auths: {
        [hub]: { auth: base64('me:se:cret') },
        'https://registry.example.org/v2/': { auth: base64('other:word') },
        'localhost:5000': { identitytoken: 'token' },
        'empty.example.org': {},
      },
    });
    const loginOf = async (image: string) => (await registryLogin(config, image)).login;
    const ofHub = { serveraddress: hub, username: 'me', password: 'se:cret' };
    for (const image of ['node:22', 'library/node', 'docker.io/team/image', 'team/image:1'])
      expect(await loginOf(image), image).toEqual(ofHub);
    expect(await loginOf('registry.example.org/image')).toMatchObject({
      username: 'other',
      password: 'word',
    });
    expect(await loginOf('localhost:5000/image')).toEqual({
      serveraddress: 'localhost:5000',
      identitytoken: 'token',
    });
    expect(await loginOf('empty.example.org/image')).toBeUndefined();
    expect(await loginOf('unknown.example.org/image')).toBeUndefined();
  });

  it('comes from a credential helper, preferring a registry-specific one', async () => {
    addHelper('one', `read server; echo '{"ServerURL":"'$server'","Username":"one","Secret":"s1"}'`);
    addHelper('all', `read server; echo '{"ServerURL":"'$server'","Username":"<token>","Secret":"s2"}'`);
    const config = configure({
      auths: { 'a.example.org': {} },
      credHelpers: { 'a.example.org': 'one' },
      credsStore: 'all',
    });
    expect(await registryLogin(config, 'a.example.org/image')).toEqual({
      login: { serveraddress: 'a.example.org', username: 'one', password: 's1' },
    });
    expect(await registryLogin(config, 'node')).toEqual({
      login: { serveraddress: hub, identitytoken: 's2' },
    });
  });

  it('may be missing, and a failing helper is reported', async () => {
    addHelper('empty', 'echo "credentials not found in native keychain"; exit 1');
    addHelper('broken', 'echo "the keychain is locked" >&2; exit 1');
    expect(await registryLogin(configure({ credsStore: 'empty' }), 'node')).toEqual({});
    expect(await registryLogin(configure({ credsStore: 'broken' }), 'node')).toEqual({
      problem: `docker-credential-broken returned no credentials for ${hub}: the keychain is locked`,
    });
    expect(await registryLogin(configure({ credsStore: 'absent' }), 'node')).toEqual({
      problem: `docker-credential-absent returned no credentials for ${hub}: command not found`,
    });
  });
});

describe('the proxies of a build', () => {
  const proxiesOf = (config: object, variables: Record<string, string>, sharesLoopback = true) =>
    buildProxies({ config: configure(config), engine: 'unix:///e.sock', variables, sharesLoopback });

  it('come from the configuration, then from the environment', () => {
    const config = {
      proxies: { default: { httpProxy: 'http://a', noProxy: 'b' }, 'tcp://x': { httpProxy: 'http://x' } },
    };
    expect(proxiesOf(config, { HTTP_PROXY: 'http://c', https_proxy: 'http://d' })).toEqual({
      HTTP_PROXY: 'http://a',
      http_proxy: 'http://a',
      HTTPS_PROXY: 'http://d',
      https_proxy: 'http://d',
      NO_PROXY: 'b',
      no_proxy: 'b',
    });
    expect(proxiesOf({}, {})).toEqual({});
  });

  it('exclude a proxy on this machine if the build runs on another', () => {
    for (const proxy of ['http://127.0.0.1:3128', 'localhost:3128', 'http://me:word@[::1]:1/']) {
      expect(proxiesOf({}, { HTTP_PROXY: proxy }), proxy).toHaveProperty('HTTP_PROXY', proxy);
      expect(proxiesOf({}, { HTTP_PROXY: proxy }, false), proxy).toEqual({});
    }
    expect(proxiesOf({}, { HTTP_PROXY: 'http://proxy:1' }, false)).toHaveProperty('http_proxy');
  });
});

describe('an engine', () => {
  it('receives the login for a pull, and login and proxies for a build', async () => {
    configure({
      auths: { 'registry.example.org': { auth: base64('me:word') } },
      proxies: { default: { httpProxy: 'http://proxy:3128' } },
    });
    let isPulled = false;
    await using engine = await fakeEngine((request, query) => {
      if (request === 'POST /images/create') isPulled = true;
      if (request === 'GET /images/registry.example.org/base/json' && isPulled)
        return { status: 200, body: { Id: 'sha256:1' } };
      if (request === 'POST /images/create') return { status: 200, body: '{"status":"done"}\n' };
      if (request === 'POST /build') return { status: 200, body: '{"errorDetail":{"message":"enough"}}\n' };
      return healthy(request, query);
    });
    vi.stubEnv('DOCKER_HOST', engine.host);
    const built = ensureImage(await Engine.open(), {
      software: { packages: ['redis-server'] },
      base: 'registry.example.org/base',
      note: () => undefined,
      signal: new AbortController().signal,
    });
    await expect(built).rejects.toThrow(/failed: enough$/);
    const decoded = (text: unknown): unknown => JSON.parse(Buffer.from(String(text), 'base64url').toString());
    const login = { serveraddress: 'registry.example.org', username: 'me', password: 'word' };
    const pull = engine.received.find(({ request }) => request === 'POST /images/create');
    expect(decoded(pull?.headers['x-registry-auth'])).toEqual(login);
    const build = engine.received.find(({ request }) => request === 'POST /build');
    expect(decoded(build?.headers['x-registry-config'])).toEqual({ 'registry.example.org': login });
    expect(JSON.parse(build?.query.get('buildargs') ?? '')).toEqual({
      BASE: 'registry.example.org/base',
      HTTP_PROXY: 'http://proxy:3128',
      http_proxy: 'http://proxy:3128',
    });
  });
});
