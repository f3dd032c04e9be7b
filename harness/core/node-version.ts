// The supported Node.js versions. This file has no imports and uses only old syntax, so that any version can load it and
// report the problem.

/** Must match `engines` in package.json. */
export const supportedNodes = '^20.19.0 || >=22.2.0';

export const supportedNodesText = 'Node.js 20.19 or newer (except 21, 22.0 and 22.1)';

export function isSupportedNode(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major >= 23 || (major === 22 && minor >= 2) || (major === 20 && minor >= 19);
}

/** A one-line error message, or undefined if the version is supported. */
export function nodeVersionError(version: string): string | undefined {
  if (isSupportedNode(version)) return undefined;
  return `this is Node.js ${version}; Faultline needs ${supportedNodesText}`;
}
