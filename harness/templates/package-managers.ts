// The commands with which a CI job uses each package manager. Pure.

/** `yarn` is Yarn 2 or newer, and `yarn-classic` is Yarn 1. */
export type PackageManager = 'npm' | 'pnpm' | 'yarn' | 'yarn-classic' | 'bun';

interface ManagerCommands {
  /** Installs the package manager on a machine with Node.js. */
  readonly setUp?: string;
  readonly lockFiles: readonly string[];
  readonly install: string;
  /** Fails if the lock file is out of date. */
  readonly installLocked: string;
  /** Adds Faultline from a URL, which follows directly. It also works in the root of a workspace. */
  readonly add: string;
  /** Runs the script `build`, if there is one. */
  readonly build: string;
  /** Starts Faultline directly where possible, because npx and the like keep the signal of a canceled job from it. */
  readonly faultline: string;
}

const faultline = 'node_modules/.bin/faultline';
const ifBuildScript = (command: string): string =>
  `if node -e "process.exit(+!require('./package.json').scripts?.build)"; then ${command}; fi`;

/** Node.js does not include it. `--force` replaces an image's own `yarn`. */
const installCorepack = 'npm install --global --force corepack';

/** Without a `packageManager` field, the first one whose lock file exists is the project's. */
export const packageManagers: Readonly<Record<PackageManager, ManagerCommands>> = {
  npm: {
    lockFiles: ['package-lock.json'],
    install: 'npm install',
    installLocked: 'npm ci',
    add: 'npm install --no-save --prefix . --allow-git=all --allow-remote=all ',
    build: 'npm run build --if-present',
    faultline,
  },
  pnpm: {
    setUp: 'npm install --global pnpm',
    lockFiles: ['pnpm-lock.yaml'],
    install: 'pnpm install',
    installLocked: 'pnpm install --frozen-lockfile',
    add: 'pnpm add --save-dev --ignore-workspace-root-check ',
    build: 'pnpm run --if-present build',
    faultline,
  },
  yarn: {
    setUp: installCorepack,
    lockFiles: ['yarn.lock'],
    install: 'yarn install --no-immutable',
    installLocked: 'yarn install --immutable',
    add: 'yarn add --dev faultline@',
    build: ifBuildScript('yarn run build'),
    // Plug'n'Play has no node_modules.
    faultline: 'yarn faultline',
  },
  'yarn-classic': {
    setUp: installCorepack,
    lockFiles: ['yarn.lock'],
    install: 'yarn install',
    installLocked: 'yarn install --frozen-lockfile',
    add: 'yarn add --dev --ignore-workspace-root-check faultline@',
    build: ifBuildScript('yarn run build'),
    faultline,
  },
  bun: {
    setUp: 'npm install --global bun',
    lockFiles: ['bun.lock', 'bun.lockb'],
    install: 'bun install',
    installLocked: 'bun install --frozen-lockfile',
    add: 'bun add --dev faultline@',
    build: 'bun run --if-present build',
    faultline,
  },
};

/** `read` returns the text of one of the project's files, or undefined if it does not exist. */
export function detectPackageManager(read: (file: string) => string | undefined): PackageManager {
  const [, declared, major] =
    /"packageManager"\s*:\s*"(npm|pnpm|yarn|bun)@(\d+)/.exec(read('package.json') ?? '') ?? [];
  const names = Object.keys(packageManagers) as PackageManager[];
  const found =
    (declared as PackageManager | undefined) ??
    names.find((name) => packageManagers[name].lockFiles.some((file) => read(file) !== undefined)) ??
    (read('pnpm-workspace.yaml') === undefined ? 'npm' : 'pnpm');
  const isClassic = major === undefined ? read('yarn.lock')?.includes('yarn lockfile v1') : major === '1';
  return found === 'yarn' && isClassic === true ? 'yarn-classic' : found;
}
