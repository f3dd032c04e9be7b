// The supported Node.js versions. This file has no imports and uses only old syntax, so that any version can load it and
// report the problem.

/** Must match `engines` in package.json, and lie within those of our dependencies. */
export const supportedNodes = '^20.19.0 || ^22.12.0 || >=24.0.0';

export const supportedNodesText = 'Node.js 20.19+, 22.12+ or 24+';

export function isSupportedNode(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major >= 24 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19);
}

/** A one-line error message, or undefined if the version is supported. */
export function nodeVersionError(version: string): string | undefined {
  if (isSupportedNode(version)) return undefined;
  return `this is Node.js ${version}; Faultline needs ${supportedNodesText}`;
}
