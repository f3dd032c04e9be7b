// The module hooks that the simulated controller needs to load the user's files. It does not inherit NODE_OPTIONS.

import { dirname, isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { projectLoader } from '../core/process/project-loader.ts';

interface ControllerPreloads {
  readonly hasLoader: boolean;
  /** For Node.js. */
  readonly flags: readonly string[];
  /** They must stay visible in the simulation. */
  readonly directories: readonly string[];
  readonly variables: Readonly<Record<string, string>>;
}

export function controllerPreloads(): ControllerPreloads {
  const { inherited, fromCommandLine, variables } = projectLoader();
  const preloads = [...inherited, ...fromCommandLine];
  const hasLoader = preloads.length > 0;
  const own = preloads.flatMap(({ flag, specifier }) => [flag, specifier]);
  // A loader's preloads include Yarn's.
  const flags = hasLoader ? own : yarnFlags();
  return {
    hasLoader,
    flags: flags.length > 0 ? ['--no-warnings', ...flags] : [],
    directories: preloads
      .map(({ specifier }) => (specifier.startsWith('file:') ? fileURLToPath(specifier) : specifier))
      .filter(isAbsolute)
      .map(dirname),
    variables,
  };
}

/** Under Yarn's Plug'n'Play, the adapter's imports resolve only through the hooks that Yarn puts in NODE_OPTIONS. */
function yarnFlags(): readonly string[] {
  const hooks = /(--require|--experimental-loader) (?:"([^"]*\.pnp\.[\w.]+)"|(\S*\.pnp\.[\w.]+))/g;
  const found = [...(process.env['NODE_OPTIONS'] ?? '').matchAll(hooks)];
  return found.map(([, flag, quoted, bare]) => `${flag}=${quoted ?? bare}`);
}
