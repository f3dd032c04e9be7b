// The environment variables that a node on this machine inherits. The rest of the user's shell may hold secrets.

/** Any process may need these. With NO_PROXY, nodes reach each other directly even if their adapter names a proxy. */
export const commonVariables: readonly string[] = [
  'HOME',
  'LANG',
  'NO_PROXY',
  'PATH',
  'TMPDIR',
  'TZ',
  'no_proxy',
];

/** Many servers are installed in these directories, which are not on a regular user's PATH. */
const adminPath = ':/usr/sbin:/sbin';

/** The common variables, and these. */
export function inheritedVariables(names: readonly string[] = []): Record<string, string> & { PATH: string } {
  return { ...pickVariables([...commonVariables, ...names]), PATH: (process.env['PATH'] ?? '') + adminPath };
}

/** The values of those that are set. */
export function pickVariables(names: readonly string[], environment = process.env): Record<string, string> {
  return Object.fromEntries(
    Object.entries(environment).flatMap(([name, value = '']) =>
      names.includes(name) ? [[name, value]] : [],
    ),
  );
}
