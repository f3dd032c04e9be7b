// The names of container images: references such as `registry/store:1.4`, and paths of archives. Pure.

const reference =
  /^(?<repository>(?:[\w.-]+(?::\d+)?\/)?[a-z0-9][a-z0-9._/-]*)(?::(?<tag>\w[\w.-]{0,127}))?(?:@(?<digest>sha256:[0-9a-f]{64}))?$/;

export interface ImageReference {
  readonly repository: string;
  readonly tag?: string;
  readonly digest?: string;
}

/** Whether the name is the path of a `docker save` or OCI archive. */
export function isImageArchive(name: string): boolean {
  return /^\.{0,2}\//.test(name) || /^[^:]*\.(?:tar|tar\.gz|tgz)$/.test(name);
}

/** Undefined for an archive or an invalid reference. */
export function parseImageReference(name: string): ImageReference | undefined {
  return isImageArchive(name) ? undefined : (reference.exec(name)?.groups as ImageReference | undefined);
}

export function isImageName(name: string): boolean {
  return isImageArchive(name) || parseImageReference(name) !== undefined;
}
