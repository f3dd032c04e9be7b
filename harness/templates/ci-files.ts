// The CI workflows that `faultline init --ci` writes.

import { posix } from 'node:path';
import { shellWords } from '../core/process/shell-words.ts';
import { type PackageManager, packageManagers } from './package-managers.ts';

export const ciServers = ['github', 'gitlab'] as const;
export type CiServer = (typeof ciServers)[number];

/** What a project needs besides Node.js. */
export type Toolchain = 'python' | 'go' | 'rust' | 'java';

export interface Project {
  readonly toolchains: readonly Toolchain[];
  readonly packageManager: PackageManager;
  /** Whether the project's lock file has Faultline. */
  readonly locksFaultline: boolean;
  /** The command that builds the store, if the project has a known build system. */
  readonly build: string | undefined;
  /** The project's own config file has no `fuzz` entry. */
  readonly lacksFuzzEntry?: boolean;
  /** Its nodes run images. GitHub's runners have Docker and Compose anyway. */
  readonly needsDocker?: boolean;
  /** Its path in the repository. Absent if it is the root. */
  readonly directory?: string;
}

const noBuild = "echo 'Replace this with the command that builds your store.'";

function gateCommands({ lacksFuzzEntry, packageManager }: Project): {
  readonly push: string;
  readonly nightly: string;
} {
  const gate = `${packageManagers[packageManager].faultline} gate`;
  return {
    // A budget would give a slow runner a weaker gate.
    push: `${gate}${lacksFuzzEntry === true ? ' --fuzz 5m' : ''}`,
    nightly: `${gate} --budget 45m --fuzz 30m --seeds random:20`,
  };
}

/** A CI variable with the git or tarball URL of Faultline, for projects that do not list it in a package.json. */
export const packageVariable = 'FAULTLINE_PACKAGE';

const githubSetup: Readonly<Record<Toolchain, string>> = {
  python: `      - uses: actions/setup-python@v6
        with:
          python-version: '3.x'
`,
  go: `      - uses: actions/setup-go@v6
        with:
          go-version: stable
`,
  rust: '      - run: rustup update stable\n',
  java: `      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 21
`,
};

/** For Debian, whose own Go and Rust are too old for most projects. */
const gitlabSetup: Readonly<Record<Toolchain, readonly string[]>> = {
  python: ['apt-get update && apt-get install -y python3'],
  go: [
    `go_version=$(curl -fsSL 'https://go.dev/VERSION?m=text' | sed -n 1p)`,
    'curl -fsSL "https://go.dev/dl/$go_version.linux-$(dpkg --print-architecture).tar.gz" | tar -xz -C /usr/local',
    'export PATH="/usr/local/go/bin:$PATH"',
  ],
  rust: [
    'curl -fsSL https://sh.rustup.rs | sh -s -- -y --profile minimal',
    'export PATH="$HOME/.cargo/bin:$PATH"',
  ],
  java: ['apt-get update && apt-get install -y default-jdk-headless maven'],
};

const gitlabDocker = {
  service: `  services:
    - docker:28-dind
  variables:
    DOCKER_HOST: tcp://docker:2376
    DOCKER_TLS_CERTDIR: /certs
    DOCKER_CERT_PATH: /certs/client
    DOCKER_TLS_VERIFY: '1'
`,
  setup:
    'apt-get update && apt-get install -y --no-install-recommends docker-cli docker-buildx docker-compose',
};

/** `-e` ignores a kernel without this parameter. */
export const allowNamespaces = 'sudo sysctl -e -w kernel.apparmor_restrict_unprivileged_userns=0';

/**
 * Removes the node logs of killed runs, because a file that a node writes itself is masked only afterwards. Then renames the files whose names
 * upload-artifact rejects.
 */
export function prepareUpload(directory: string): readonly string[] {
  const remove = `'[ ! -e run.json ] || [ -e results.json ] || rm -rf nodes'`;
  const rename = `'mv -- "$0" "$(printf %s "$0" | tr ":\\"<>|*?" _______)"'`;
  return [
    `[ -d ${directory} ] || exit 0`,
    `find ${directory} -name nodes -prune -execdir sh -c ${remove} \\;`,
    `find ${directory} -depth -name '*[:"<>|*?]*' -execdir sh -c ${rename} {} \\;`,
  ];
}

/** A node's subdirectories have its data, and these files its data or memory. Faultline cannot mask the secrets in them. */
export const privateFiles = ['*/**/*', 'data.tar.gz', 'core', 'core.*', '*.core', '*.hprof'].map(
  (name) => `**/nodes/*/${name}`,
);

/** Works with and without a package.json, so that the workflow survives adding one. */
function installScript({ packageManager }: Project): readonly string[] {
  const { lockFiles, install, installLocked, add, faultline } = packageManagers[packageManager];
  const isLocked = lockFiles.map((file) => `[ -f ${file} ]`).join(' || ');
  const source = packageManager === 'npm' ? 'git or tarball URL' : 'tarball URL';
  return [
    `if ${isLocked}; then ${installLocked}; elif [ -f package.json ]; then ${install}; fi`,
    `if ! ${faultline} --version >/dev/null 2>&1; then`,
    `  ${add}"\${${packageVariable}:?set this CI variable to the ${source} of Faultline}"`,
    'fi',
  ];
}

const indented = (lines: readonly string[], spaces: number): string =>
  lines.map((line) => `${' '.repeat(spaces)}${line}\n`).join('');

/** A path in the project as the CI server names it. */
const fromRoot = ({ directory }: Project, path: string): string => posix.join(directory ?? '', path);
const quoted = (text: string): string =>
  /^[\w./*-]+$/.test(text) ? text : `'${text.replaceAll("'", "''")}'`;

/** The path is relative to the project, and leads to the repository's root. */
export function workflowFile(
  server: CiServer,
  project: Project,
): { readonly path: string; readonly text: string } {
  const root = posix.relative(project.directory ?? '', '');
  return server === 'github'
    ? { path: posix.join(root, '.github/workflows/faultline.yml'), text: githubWorkflow(project) }
    : { path: posix.join(root, '.gitlab-ci.yml'), text: gitlabPipeline(project) };
}

function githubWorkflow(project: Project): string {
  const { toolchains, locksFaultline, build = noBuild } = project;
  const { push, nightly } = gateCommands(project);
  const corpusKey = `faultline-corpus-\${{ github.run_id }}-\${{ github.run_attempt }}`;
  const { setUp, installLocked } = packageManagers[project.packageManager];
  const setup = [...toolchains.map((name) => githubSetup[name]), setUp ? `      - run: ${setUp}\n` : ''];
  const install = locksFaultline
    ? `      - run: ${installLocked}\n`
    : `      - name: Install Faultline
        env:
          ${packageVariable}: \${{ vars.${packageVariable} }}
        run: |
${indented(installScript(project), 10)}`;
  const [corpus, results] = [fromRoot(project, 'faultline-corpus'), fromRoot(project, 'faultline-runs/gate')];
  const excluded = ['**/latest', ...privateFiles].map((files) => `!${results}/${files}`);
  const defaults =
    project.directory === undefined
      ? ''
      : `    defaults:\n      run:\n        working-directory: ${quoted(project.directory)}\n`;
  return `name: faultline
on:
  push:
  pull_request:
  schedule:
    - cron: '17 3 * * *'
jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
${defaults}    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
${setup.join('')}${install}      - name: Build the store
        run: ${build}
      - name: Allow the user namespaces that the simulator needs
        run: ${allowNamespaces}
      # Pushes use fixed seeds. With exec, a canceled job still heals its faults and writes a report.
      - if: github.event_name != 'schedule'
        run: exec ${push}
      # The nightly job explores fresh seeds, and first reruns the trials that failed on earlier nights.
      - if: github.event_name == 'schedule'
        uses: actions/cache/restore@v5
        with:
          path: ${quoted(corpus)}
          key: ${corpusKey}
          restore-keys: faultline-corpus-
      - if: github.event_name == 'schedule'
        run: exec ${nightly}
      - if: always() && github.event_name == 'schedule' && hashFiles('${corpus.replaceAll("'", "''")}/**') != ''
        uses: actions/cache/save@v5
        with:
          path: ${quoted(corpus)}
          key: ${corpusKey}
      - name: Remove unmasked logs, and rename the files that cannot be uploaded
        if: always()
        run: |
${indented(prepareUpload('faultline-runs/gate'), 10)}      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: faultline
          path: |
            ${results}
${indented(excluded, 12)}`;
}

function gitlabPipeline(project: Project): string {
  const { toolchains, locksFaultline, build = noBuild } = project;
  const { push, nightly } = gateCommands(project);
  const { setUp, installLocked } = packageManagers[project.packageManager];
  const setup = indented(
    [
      ...(project.directory === undefined ? [] : [shellWords(['cd', project.directory])]),
      ...(project.needsDocker ? [gitlabDocker.setup] : []),
      ...toolchains.flatMap((name) => gitlabSetup[name]),
      ...(setUp ? [setUp] : []),
    ].map((command) => `- ${command}`),
    4,
  );
  const install = locksFaultline
    ? `    - ${installLocked}\n`
    : `    - |\n${indented(installScript(project), 6)}`;
  const results = fromRoot(project, 'faultline-runs/gate');
  const excluded = privateFiles.map((files) => `- ${quoted(`${results}/${files}`)}`);
  return `# The simulator needs a privileged runner, such as GitLab.com's hosted runners${project.needsDocker ? ', and so does Docker-in-Docker' : ''}.
# On a runner that cannot simulate, the gate is unknown.
faultline:
  image: node:26-trixie
  timeout: 60m
${project.needsDocker ? gitlabDocker.service : ''}  before_script:
${setup}${install}    # Builds the store.
    - ${build}
  script:
    - ${push}
  artifacts:
    when: always
    paths:
      - ${quoted(results)}
    exclude:
${indented(excluded, 6)}    reports:
      junit: ${quoted(fromRoot(project, 'faultline-runs/gate/20*/junit.xml'))}

# Explores fresh seeds, and first reruns the trials that failed on earlier nights.
# Create its schedule under Build > Pipeline schedules.
faultline-nightly:
  extends: faultline
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  cache:
    key: faultline-corpus
    when: always
    paths:
      - ${quoted(fromRoot(project, 'faultline-corpus'))}
  script:
    - ${nightly}
`;
}
