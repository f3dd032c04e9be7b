// Finds the image in an archive, among attestations, signatures and builds for other platforms.

import * as v from 'valibot';
import { imageArchitecture } from '../../harness/core/process/architectures.ts';
import type { Members } from './archive-members.ts';

/** The member names of an image's configuration and layers. */
interface Manifest {
  readonly config: string;
  readonly layers: readonly string[];
}

const maxManifests = 1000;
const configTypes = /^application\/vnd\.(?:oci\.image\.config|docker\.container\.image)\./;

const savedSchema = v.array(v.object({ Config: v.string(), Layers: v.nullish(v.array(v.string()), []) }));
const platformSchema = v.object({
  os: v.nullish(v.string(), 'linux'),
  architecture: v.nullish(v.string(), 'amd64'),
  variant: v.nullish(v.string(), ''),
});
const descriptor = v.object({
  digest: v.string(),
  mediaType: v.nullish(v.string()),
  platform: v.nullish(platformSchema),
});
const ociSchema = v.union([
  v.object({ manifests: v.array(descriptor) }),
  v.object({
    config: descriptor,
    layers: v.nullish(v.array(descriptor), []),
    subject: v.nullish(descriptor),
  }),
]);

type Platform = v.InferOutput<typeof platformSchema>;
type Image = Manifest & { readonly platform: Platform };

/** Prefers this machine's architecture, in the variant that most CPUs run. Throws an error whose message completes "cannot read the image: …". */
export function findManifest(members: Members): Manifest {
  const isSaved = members.find('manifest.json') !== undefined;
  const hasIndex = members.find('index.json') !== undefined;
  if (!isSaved && !hasIndex)
    throw new Error(
      'it has neither manifest.json nor index.json; create it with "docker save", not "docker export"',
    );
  const saved = isSaved ? savedImages(members) : [];
  // With containerd's image store, manifest.json has only the engine's platform.
  const all =
    hasIndex && !saved.some(isNative) ? [...saved, ...imagesIn('index.json', members, new Set())] : saved;
  const native = all.filter(isNative);
  const [lowest] = native.map(variantOf).sort();
  const images = native.length > 0 ? native.filter((image) => variantOf(image) === lowest) : all;
  // The caller names the platform of an image that it cannot use.
  const { size } = new Set(images.map(({ config }) => config));
  const isOneImage = size === 1 || (native.length === 0 && size === new Set(images.map(platformName)).size);
  if (images[0] === undefined || !isOneImage) throw new Error(`it contains ${size} images; save exactly one`);
  return images[0];
}

function savedImages(members: Members): Image[] {
  return members.json('manifest.json', savedSchema).map(({ Config, Layers }) => ({
    config: Config,
    layers: Layers,
    platform: members.json(Config, platformSchema),
  }));
}

/** `listed`: the platform under which an index lists this member. Each member counts once, so that indexes cannot form a loop. */
function imagesIn(name: string, members: Members, visited: Set<string>, listed?: Platform | null): Image[] {
  if (visited.has(name)) return [];
  if (visited.add(name).size > maxManifests) throw new Error('it has too many manifests');
  const found = members.json(name, ociSchema);
  if ('manifests' in found) {
    // Attestations have the platform unknown/unknown.
    const present = found.manifests.filter(
      (each) => each.platform?.os !== 'unknown' && members.find(blobOf(each)) !== undefined,
    );
    return present.flatMap((each) => imagesIn(blobOf(each), members, visited, each.platform));
  }
  const { config, layers, subject } = found;
  const isArtifact =
    Boolean(subject) || (typeof config.mediaType === 'string' && !configTypes.test(config.mediaType));
  if (isArtifact) return [];
  const platform = listed ?? members.json(blobOf(config), platformSchema);
  return platform.os === 'unknown' ? [] : [{ config: blobOf(config), layers: layers.map(blobOf), platform }];
}

function blobOf({ digest }: { readonly digest: string }): string {
  return `blobs/${digest.replace(':', '/')}`;
}

function isNative({ platform }: Image): boolean {
  return platform.os === 'linux' && platform.architecture === imageArchitecture();
}

function variantOf({ platform }: Image): string {
  return platform.variant || 'v1';
}

function platformName({ platform: { os, architecture, variant } }: Image): string {
  return `${os}/${architecture}/${variant}`;
}
