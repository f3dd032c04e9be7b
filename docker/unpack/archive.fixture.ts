// Builds image archives in memory, for tests.

import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { Header, type HeaderData } from 'tar/core/raw';
import type { OciConfig } from '../../harness/core/images/image-config.ts';

export type Member = HeaderData & { readonly content?: string | Buffer };

export function tarOf(members: readonly Member[]): Buffer {
  const blocks = members.flatMap(({ content = '', ...fields }) => {
    const body = Buffer.from(content);
    const block = Buffer.alloc(512);
    new Header({ type: 'File', mode: 0o755, mtime: new Date(0), size: body.length, ...fields }).encode(block);
    return [block, body, Buffer.alloc(-body.length & 511)];
  });
  return Buffer.concat([...blocks, Buffer.alloc(1024)]);
}

export function digestOf(content: string | Buffer): string {
  return `sha256:${createHash('sha256').update(content).digest('hex')}`;
}

export function configOf(layers: readonly Buffer[], config: OciConfig = {}, architecture = 'amd64'): string {
  return JSON.stringify({
    os: 'linux',
    architecture,
    config,
    rootfs: { type: 'layers', diff_ids: layers.map(digestOf) },
  });
}

/** The format of `docker save`. */
export function savedArchive(layers: readonly Buffer[], config = configOf(layers)): Buffer {
  const files = layers.map((content, index) => ({ path: `${index}/layer.tar`, content }));
  const manifest = [{ Config: 'config.json', Layers: files.map(({ path }) => path) }];
  return tarOf([
    ...files,
    { path: 'config.json', content: config },
    { path: 'manifest.json', content: JSON.stringify(manifest) },
  ]);
}

/** An OCI layout with compressed layers and a nested index that also lists an attestation, as `docker buildx` writes it. */
export function ociArchive(layers: readonly Buffer[], config = configOf(layers)): Buffer {
  const blobs: Member[] = [];
  const add = (content: string | Buffer) => {
    blobs.push({ path: `blobs/${digestOf(content).replace(':', '/')}`, content });
    return { digest: digestOf(content) };
  };
  const image = add(
    JSON.stringify({ config: add(config), layers: layers.map((layer) => add(gzipSync(layer))) }),
  );
  const manifests = [
    { ...add('{}'), platform: { os: 'unknown', architecture: 'unknown' } },
    { ...image, platform: { os: 'linux', architecture: 'amd64' } },
  ];
  const index = JSON.stringify({ manifests: [add(JSON.stringify({ manifests }))] });
  return tarOf([{ path: 'index.json', content: index }, ...blobs]);
}

export interface ListedImage {
  /** The content of its only file, `name`. */
  readonly name: string;
  /** In addition to linux/amd64. */
  readonly platform?: object;
  readonly isPlatformListed?: boolean;
  /** Further members of its manifest. */
  readonly manifest?: object;
}

/** An OCI layout whose index lists these images. `isSaved`: a manifest.json names the first. */
export function indexArchive(images: readonly ListedImage[], isSaved = false): Buffer {
  const blobs: Member[] = [];
  const pathOf = (content: string | Buffer) => `blobs/${digestOf(content).replace(':', '/')}`;
  const add = (content: string | Buffer) => {
    blobs.push({ path: pathOf(content), content });
    return { digest: digestOf(content) };
  };
  const manifests = images.map(({ name, platform: own, isPlatformListed = true, manifest }, index) => {
    const layer = tarOf([{ path: 'name', content: name }]);
    const platform = { os: 'linux', architecture: 'amd64', ...own };
    const config = JSON.stringify({
      ...JSON.parse(configOf([layer], { User: null, WorkingDir: null })),
      ...platform,
    });
    if (isSaved && index === 0)
      blobs.push({
        path: 'manifest.json',
        content: JSON.stringify([{ Config: pathOf(config), Layers: [pathOf(layer)] }]),
      });
    const listed = add(JSON.stringify({ config: add(config), layers: [add(layer)], ...manifest }));
    return { ...listed, ...(isPlatformListed && { platform }) };
  });
  return tarOf([{ path: 'index.json', content: JSON.stringify({ manifests }) }, ...blobs]);
}
