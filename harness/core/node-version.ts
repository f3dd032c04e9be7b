// The supported Node.js versions. This file has no imports and uses only old syntax, so that any version can load it and
// report the problem.

/** Must match `engines` in package.json, and be one that our dependencies support. */
export const minNodeMajor = 26;

export const supportedNodesText = `Node.js ${minNodeMajor} or newer`;

export function isSupportedNode(version: string): boolean {
  return Number.parseInt(version, 10) >= minNodeMajor;
}

/** A one-line error message, or undefined if the version is supported. */
export function nodeVersionError(version: string): string | undefined {
  if (isSupportedNode(version)) return undefined;
  return `this is Node.js ${version}; Faultline needs ${supportedNodesText}`;
}
