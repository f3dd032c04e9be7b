import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import zlib, { gzipSync } from 'node:zlib';
import { Pax } from 'tar/core/raw';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Engine } from '../engine/engine.ts';
import { fakeEngine, healthy } from '../engine/fake-engine.fixture.ts';
import { imageVersions } from '../images/run-images.ts';
import { ensureStoreImage } from '../images/store-image.ts';
import {
  configOf,
  digestOf,
  indexArchive,
  type ListedImage,
  type Member,
  ociArchive,
  savedArchive,
  tarOf,
} from './archive.fixture.ts';
import { imageCacheDirectory, unpackImage } from './image-cache.ts';

const realArchitecture = process.arch;
const setArchitecture = (value: string) => Object.defineProperty(process, 'arch', { value });

let directory: string;
let outside: string;
let notes: string[];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'fl-'));
  outside = join(directory, 'outside');
  mkdirSync(outside);
  writeFileSync(join(outside, 'kept'), 'original');
  notes = [];
  vi.stubEnv('XDG_CACHE_HOME', join(directory, 'cache'));
  setArchitecture('x64');
});

afterEach(() => {
  vi.unstubAllEnvs();
  setArchitecture(realArchitecture);
  rmSync(directory, { recursive: true });
});

function unpack(archive: Buffer | undefined, pinned?: string) {
  const path = join(directory, 'image.tar');
  if (archive !== undefined) writeFileSync(path, archive);
  return unpackImage(
    path,
    {},
    { pinned, note: (text) => notes.push(text), signal: new AbortController().signal },
  );
}

const unpackLayers = (...layers: readonly (readonly Member[])[]) => unpack(savedArchive(layers.map(tarOf)));
const filesIn = (root: string) => readdirSync(root, { recursive: true, encoding: 'utf8' }).toSorted();
const link = (path: string, linkpath: string): Member => ({ path, type: 'SymbolicLink', linkpath });

describe('unpacking an image', () => {
  const layers = [
    tarOf([{ path: 'bin/store', content: 'old', mode: 0o4755 }]),
    tarOf([]),
    tarOf([{ path: './bin/store', content: 'new', mode: 0o4755 }]),
  ];
  const config = configOf(layers, { Entrypoint: ['/bin/store'], Env: ['A=b=c'], User: '7' });

  it.each([
    ['docker save', savedArchive(layers, config)],
    ['compressed docker save', gzipSync(savedArchive(layers, config))],
    ['OCI', ociArchive(layers, config)],
  ])('reads a %s archive, with the image ID as its digest', async (_, archive) => {
    const image = await unpack(archive);
    expect(image).toMatchObject({
      id: digestOf(config),
      config: { entrypoint: ['/bin/store'], env: { A: 'b=c' }, user: '7' },
    });
    expect(readFileSync(join(image.root, 'bin/store'), 'utf8')).toBe('new');
    expect(statSync(join(image.root, 'bin/store')).mode & 0o7777).toBe(0o755);
  });

  it('unpacks once, and finds a pinned image after its archive has changed', async () => {
    const first = await unpack(savedArchive(layers));
    expect(await unpack(undefined)).toEqual(first);
    expect(notes).toHaveLength(1);
    expect((await unpackLayers([{ path: 'other' }])).id).not.toBe(first.id);
    expect(await unpack(undefined, first.id)).toEqual(first);
  });

  it('records the same ID as a run in Docker, if the engine names images by their manifests', async () => {
    const id = digestOf('a manifest');
    const archive = savedArchive(layers, config);
    await using fake = await fakeEngine((request, query) => {
      if (request === `GET /images/${id}/get`) return { status: 200, body: archive.toString('latin1') };
      if (request === 'POST /images/load') return { status: 200, body: { stream: 'Loaded image: store' } };
      const isInspected = [id, 'store'].some((name) => request === `GET /images/${name}/json`);
      return isInspected ? { status: 200, body: { Id: id } } : healthy(request, query);
    });
    vi.stubEnv('DOCKER_HOST', fake.host);
    const options = { note: () => {}, signal: new AbortController().signal };
    const path = join(directory, 'image.tar');
    writeFileSync(path, archive);
    for (const [name, digest] of [
      ['store', id],
      [path, digestOf(config)],
    ] as const) {
      const inDocker = await ensureStoreImage(await Engine.open(), name, {}, options);
      const [unpacked, cached] = [await unpackImage(name, {}, options), await unpackImage(name, {}, options)];
      for (const image of [inDocker, unpacked, cached])
        expect(imageVersions([image])).toEqual({ image: `${name} (${digest})` });
    }
    vi.stubEnv('DOCKER_HOST', `unix://${directory}/no-engine`);
    expect(await unpackImage('store', {}, { ...options, pinned: id })).toMatchObject({ id });
  });

  it('blames the engine for an export that lacks a layer, and the file for an archive that does', async () => {
    const id = digestOf('a manifest');
    const archive = tarOf([
      { path: 'config.json', content: configOf([Buffer.from('layer')]) },
      { path: 'manifest.json', content: JSON.stringify([{ Config: 'config.json', Layers: ['blobs/0'] }]) },
    ]);
    await using fake = await fakeEngine((request, query) => {
      if (request === `GET /images/${id}/get`) return { status: 200, body: archive.toString('latin1') };
      const isInspected = [id, 'store'].some((name) => request === `GET /images/${name}/json`);
      return isInspected ? { status: 200, body: { Id: id } } : healthy(request, query);
    });
    vi.stubEnv('DOCKER_HOST', fake.host);
    const options = { note: () => {}, signal: new AbortController().signal };
    await expect(unpackImage('store', {}, options)).rejects.toThrow(
      /^the Docker engine exported an incomplete image for store: it lacks blobs\/0\. .*docker rmi/,
    );
    await expect(unpack(archive)).rejects.toThrow(/^cannot read the image \S+: it lacks blobs\/0$/);
  });

  it("passes on the engine's reason for not loading an archive", async () => {
    const body = '{"stream":"Loading"}\r\n{"errorDetail":{"message":"no space left"}}\r\n';
    await using fake = await fakeEngine((request, query) =>
      request === 'POST /images/load' ? { status: 200, body } : healthy(request, query),
    );
    vi.stubEnv('DOCKER_HOST', fake.host);
    const path = join(directory, 'image.tar');
    writeFileSync(path, savedArchive(layers, config));
    const options = { note: () => {}, signal: new AbortController().signal };
    await expect(ensureStoreImage(await Engine.open(), path, {}, options)).rejects.toThrow(
      `could not load ${path} (no space left)`,
    );
  });

  it('applies whiteouts to lower layers only, in whichever order they come', async () => {
    const { root } = await unpackLayers(
      ['a/gone', 'a/stays', 'b/old', 'b/c/old', 'd/file', 'e'].map((path) => ({ path })),
      ['a/.wh.gone', 'b/c/new', 'b/.wh..wh..opq', 'b/new', '.wh.d', 'e', '.wh.e'].map((path) => ({ path })),
    );
    expect(filesIn(root)).toEqual(['a', 'a/stays', 'b', 'b/c', 'b/c/new', 'b/new', 'e']);
  });

  it('reads long names, and whiteouts with a link name, as Docker writes them', async () => {
    const long = `${'d'.repeat(200)}/${'f'.repeat(200)}`;
    const pax: Member = {
      path: 'header',
      type: 'ExtendedHeader',
      content: new Pax({ path: long }).encodeBody(),
    };
    const { root } = await unpackLayers(
      [{ path: 'gone' }, pax, { path: 'short' }, { path: 'next' }],
      [{ path: '.wh.gone', linkpath: 'other' }],
    );
    expect(filesIn(root)).toEqual(['d'.repeat(200), long, 'next']);
  });

  it('follows links within the image, and lets a layer change the type of a path', async () => {
    const { root } = await unpackLayers(
      [{ path: 'usr/lib', type: 'Directory', mode: 0o555 }, link('lib', '/usr/lib'), { path: 'x/y' }],
      [
        { path: 'lib/libc', content: 'c' },
        { path: 'hard', type: 'Link', linkpath: 'lib/libc' },
        { path: 'x', content: 'file' },
      ],
    );
    expect(['usr/lib/libc', 'hard', 'x'].map((path) => readFileSync(join(root, path), 'utf8'))).toEqual([
      'c',
      'c',
      'file',
    ]);
  });

  it('never changes anything outside its directory', async () => {
    const up = '../'.repeat(9);
    const { root } = await unpackLayers(
      [
        link('absolute', outside),
        link('relative', up + outside),
        link('file', join(outside, 'kept')),
        link('mode', outside),
      ],
      [{ path: 'absolute/.wh.kept' }, { path: 'relative/.wh..wh..opq' }],
      [
        ...['absolute/a', 'relative/b', `${up}${outside}/c`, `${outside}/d`, 'file'].map((path) => ({
          path,
          content: 'x',
        })),
        { path: 'mode', type: 'Directory', mode: 0o701 },
      ],
    );
    expect(filesIn(outside)).toEqual(['kept']);
    expect(readFileSync(join(outside, 'kept'), 'utf8')).toBe('original');
    expect(statSync(outside).mode & 0o777).not.toBe(0o701);
    expect(filesIn(join(root, outside))).toEqual(['a', 'b', 'c', 'd']);
  });

  it.each<[string, Omit<ListedImage, 'name'>, boolean?]>([
    ['Windows', { platform: { os: 'windows' } }],
    ['newer CPUs', { platform: { variant: 'v3' } }],
    [
      'arm64, which only its configuration says',
      { platform: { architecture: 'arm64' }, isPlatformListed: false },
    ],
    ['arm64, which manifest.json names', { platform: { architecture: 'arm64' } }, true],
    ['an attestation', { manifest: { subject: { digest: 'sha256:0' } }, isPlatformListed: false }],
    [
      'a signature',
      { manifest: { config: { digest: 'sha256:0', mediaType: 'application/vnd.oci.empty.v1+json' } } },
    ],
  ])('passes over a manifest for %s', async (_, other, isSaved) => {
    const { root } = await unpack(indexArchive([{ name: 'other', ...other }, { name: 'wanted' }], isSaved));
    expect(readFileSync(join(root, 'name'), 'utf8')).toBe('wanted');
  });

  it('takes the arm64 image on arm64, and rejects one for x86-64', async () => {
    setArchitecture('arm64');
    const arm = { name: 'arm', platform: { architecture: 'arm64', variant: 'v8' } };
    const { root } = await unpack(indexArchive([{ name: 'x86' }, arm], true));
    expect(readFileSync(join(root, 'name'), 'utf8')).toBe('arm');
    await expect(unpack(savedArchive(layers))).rejects.toThrow(
      'built for linux/amd64, but this machine simulates only linux/arm64',
    );
  });

  it('reads a zstd layer of many frames', async () => {
    const content = `${Array.from({ length: 90_000 }, (_, n) => n).join()}${'0'.repeat(400_000)}`;
    const layer = tarOf([{ path: 'file', content }]);
    const skippable = Buffer.from('502a4d1803000000746f63', 'hex');
    const frames = [0, 100, 512, 300_000].flatMap((start, i, starts) => [
      zlib.zstdCompressSync(layer.subarray(start, starts[i + 1])),
      skippable,
    ]);
    const whole = Buffer.concat(frames);
    await expect(unpack(savedArchive([whole.subarray(0, 2000)], configOf([layer])))).rejects.toThrow(
      'truncated',
    );
    const { root } = await unpack(savedArchive([whole], configOf([layer])));
    expect(readFileSync(join(root, 'file'), 'utf8')).toBe(content);
  });

  it('rejects a bad image with the reason, and keeps nothing of it', async () => {
    vi.stubEnv('FAULTLINE_MAX_IMAGE_MIB', '1');
    const saved = (...members: Member[]) => savedArchive([tarOf(members)]);
    const cases: readonly (readonly [Buffer, string])[] = [
      [saved({ path: 'x', type: 'Link', linkpath: join(outside, 'kept') }), 'which is not in the image'],
      [
        saved(...['a', 'b', 'c', 'd', 'e', 'f', 'g'].map((top) => ({ path: `${top}/${'d/'.repeat(40)}f` }))),
        'more than 1 MiB',
      ],
      [indexArchive([{ name: 'one' }, { name: 'two' }]), 'it contains 2 images'],
      [saved({ path: 'a/.wh...' }), 'invalid whiteout'],
      [saved(link('loop', 'loop'), { path: 'loop/x' }), 'too many levels'],
      [ociArchive([tarOf([{ path: 'zeros', content: Buffer.alloc(2 ** 21) }])]), 'more than 1 MiB'],
      [
        savedArchive([tarOf([{ path: 'a' }])], configOf([tarOf([{ path: 'b' }])])),
        'does not match its digest',
      ],
      [savedArchive(layers, configOf(layers, {}, 'arm64')), 'built for linux/arm64'],
      [tarOf([{ path: 'bin/sh' }]), 'not "docker export"'],
      [savedArchive(layers).subarray(0, 1000), 'truncated'],
      [Buffer.from('FROM scratch\n'.repeat(100)), 'not a tar archive'],
    ];
    for (const [archive, reason] of cases) await expect(unpack(archive)).rejects.toThrow(reason);
    expect(filesIn(imageCacheDirectory())).toEqual([]);
    expect(existsSync(join(outside, 'kept'))).toBe(true);
  });
});
