// Errors of engines are reported in one line, with advice and in time.

import { chmodSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { ensureImage } from '../images/image.ts';
import { apiPath, Engine } from './engine.ts';
import { type FakeAnswer, type FakeEngine, fakeEngine, healthy } from './fake-engine.fixture.ts';
import { freezeContainer } from './freeze-container.ts';

const signal = new AbortController().signal;
let notes: string[];
const note = (text: string) => notes.push(text);
const disposables: AsyncDisposable[] = [];

async function engineThat(answer: FakeAnswer): Promise<FakeEngine> {
  const fake = await fakeEngine(answer);
  disposables.push(fake);
  vi.stubEnv('DOCKER_HOST', fake.host);
  return fake;
}

async function failureOf(act: () => Promise<unknown>): Promise<string> {
  const error = await act().then(
    () => expect.fail('it did not fail'),
    (failure: unknown) => failure,
  );
  expect(error).toBeInstanceOf(EnvironmentError);
  const { message } = error as Error;
  expect(message).not.toContain('\n');
  return message;
}

/** Root may open everything, so the test changes its user for a while. */
function withoutRights(socket: string): () => void {
  chmodSync(socket, 0o000);
  if (process.geteuid?.() !== 0) return () => chmodSync(socket, 0o600);
  process.seteuid?.(65_534);
  return () => process.seteuid?.(0);
}

beforeEach(() => {
  notes = [];
  vi.stubEnv('FAULTLINE_BASE_IMAGE', '');
});

afterEach(async () => {
  vi.unstubAllEnvs();
  for (const disposable of disposables.splice(0)) await disposable[Symbol.asyncDispose]();
});

describe('an engine that cannot be reached', () => {
  it('has no socket', async () => {
    vi.stubEnv('DOCKER_HOST', 'unix:///nowhere/docker.sock');
    expect(await failureOf(() => Engine.open())).toMatch(
      /no Docker engine at unix:\/\/\/nowhere.*apt-get install docker\.io/,
    );
  });

  it('has a closed port', async () => {
    vi.stubEnv('DOCKER_HOST', 'tcp://127.0.0.1:1');
    expect(await failureOf(() => Engine.open())).toContain('does not answer: is it running?');
  });

  it('has a socket without permission', async () => {
    const fake = await engineThat(healthy);
    await Engine.open();
    const restore = withoutRights(fake.host.replace('unix://', ''));
    try {
      expect(await failureOf(() => Engine.open())).toMatch(/permission denied on .*usermod -aG docker/);
    } finally {
      restore();
    }
  });

  it('does not answer within the time limit', async () => {
    await engineThat(() => undefined);
    expect(await failureOf(() => Engine.open(200))).toMatch(/timed out after 0\.2 s/);
  });

  it('returns only errors', async () => {
    await engineThat(() => ({ status: 500, body: { message: 'disk\nof the engine is broken' } }));
    expect(await failureOf(() => Engine.open())).toContain('disk of the engine is broken');
  });
});

describe('an image that cannot be built', () => {
  const ensure = async (base?: string) => {
    const engine = await Engine.open();
    return ensureImage(engine, {
      software: 'register',
      note,
      signal,
      ...(base === undefined ? {} : { base }),
    });
  };

  it('without a base image: the error has the command that makes one', async () => {
    await engineThat((request, query) =>
      request === 'POST /images/create'
        ? { status: 500, body: { message: 'dial tcp: lookup registry: no such host' } }
        : healthy(request, query),
    );
    const message = await failureOf(() => ensure());
    expect(message).toMatch(/base image \S+ is missing and cannot be pulled \(.*no such host\)/);
    expect(message).toMatch(/bash docker\/base-from-debian\.sh/);
  });

  it.each([
    'no matching manifest for linux/amd64 in the manifest list entries',
    "pull access denied for base, repository does not exist or may require 'docker login'",
  ])('without a base image: the engine answers 404, because of %s', async (reason) => {
    await engineThat((request, query) =>
      request === 'POST /images/create'
        ? { status: 404, body: { message: reason } }
        : healthy(request, query),
    );
    expect(await failureOf(() => ensure('somewhere/base'))).toContain(`cannot be pulled (${reason})`);
  });

  it.each([
    '{"error":"unexpected EOF"}',
    '{"errorDetail":{"message":"unexpected EOF"}}',
    '{"errorDetail":{"code":1,"message":"unexpected EOF"},"error":"unexpected EOF"}',
  ])('without a base image: the pull fails with %s', async (event) => {
    await engineThat((request, query) =>
      request === 'POST /images/create'
        ? { status: 200, body: `{"status":"Pulling"}\n${event}\n` }
        : healthy(request, query),
    );
    const message = await failureOf(() => ensure('somewhere/base'));
    expect(message).toMatch(/base image somewhere\/base.*unexpected EOF/);
    expect(message).toContain('then FAULTLINE_BASE_IMAGE=faultline-base:debian');
  });

  const onBase =
    (build: ReturnType<FakeAnswer>): FakeAnswer =>
    (request, query) => {
      if (request === 'GET /images/faultline-base:debian/json')
        return { status: 200, body: { Id: 'sha256:1' } };
      return request === 'POST /build' ? build : healthy(request, query);
    };

  it('uses the base made from Debian if the default one is missing, without a pull', async () => {
    const fake = await engineThat(onBase({ status: 500, body: { message: 'no' } }));
    await failureOf(() => ensure());
    expect(notes[0]).toMatch(/using the base image faultline-base:debian, because /);
    expect(fake.requests).not.toContain('POST /images/create');
  });

  it('because of a failed step: the error has the step and its last output', async () => {
    const events = [
      { stream: 'Step 1/3 : FROM base\n' },
      { stream: ' ---> 123\n' },
      {
        stream:
          'Step 2/3 : RUN set -eu;   apt-get install this-and-that and-whatever-else-there-is-to-have\n',
      },
      { stream: 'Err:1 somewhere\n' },
      { stream: 'E: Unable to locate package\tthis-and-that\n' },
      { stream: 'Removing intermediate container 123\n' },
      { error: "The command '/bin/sh -c set -eu' returned a non-zero code: 100" },
    ];
    await engineThat(
      onBase({ status: 200, body: events.map((event) => `${JSON.stringify(event)}\r\n`).join('') }),
    );
    const message = await failureOf(() => ensure());
    expect(message).toMatch(
      /could not build the image faultline\/register:[0-9a-f]{12}: step 2 of 3 \(RUN set -eu; apt-get/,
    );
    expect(message).toContain('failed: E: Unable to locate package this-and-that');
    expect(message).toContain('base-from-debian.sh');
    expect(notes.filter((text) => text.includes('step '))).toHaveLength(2);
  });

  it('because the engine ends the build without a reason', async () => {
    await engineThat(onBase({ status: 200, body: '' }));
    expect(await failureOf(() => ensure())).toContain('the engine gave no reason');
  });

  it('because of an interruption while the engine is silent', async () => {
    const controller = new AbortController();
    const fake = await engineThat(onBase(undefined));
    const engine = await Engine.open();
    const failing = failureOf(() =>
      ensureImage(engine, { software: 'register', note, signal: controller.signal }),
    );
    await expect.poll(() => fake.requests, { timeout: 20_000 }).toContain('POST /build');
    controller.abort(new Error('interrupted'));
    expect(await failing).toContain('interrupted while building the image');
  });
});

describe('freezing a container', () => {
  it.each([
    ['OCI runtime pause failed: unable to freeze: unknown', 5],
    ['container n1 is not running', 1],
  ])('after "%s" is tried %d times', async (message, times) => {
    const fake = await engineThat((request, query) =>
      request.endsWith('/pause') ? { status: 500, body: { message } } : healthy(request, query),
    );
    const engine = await Engine.open();
    expect(await failureOf(() => freezeContainer(engine, 'n1'))).toContain(message);
    expect(fake.requests.filter((request) => request.endsWith('/pause'))).toHaveLength(times);
  });
});

it.each([
  ['an old engine', { ApiVersion: '1.41', MinAPIVersion: '1.12' }, 'v1.41'],
  ['a newer engine', { ApiVersion: '1.52', MinAPIVersion: '1.44' }, 'v1.44'],
  ['one that no longer speaks the known version', { ApiVersion: '1.60', MinAPIVersion: '1.50' }, 'v1.50'],
  ['Podman, which names no oldest version', { ApiVersion: '1.41' }, 'v1.41'],
])('%s gets requests in an API version that it supports', (_, version, path) => {
  expect(apiPath(version)).toBe(path);
});
