// Runs this process's command in a container, for a machine that cannot simulate but has a Docker engine.

import { dirname, join, sep } from 'node:path';
import { systemNamed } from '../../../cluster/systems/registry.ts';
import { composeResults } from '../../../docker/compose/compose-command.ts';
import { Engine } from '../../../docker/engine/engine.ts';
import { ensureSimulatorImage } from '../../../docker/images/image.ts';
import { ensureStoreImages } from '../../../docker/images/store-image.ts';
import { runContained } from '../../../docker/self/simulator-container.ts';
import type { NodeSoftware } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { handoverVariables } from '../../core/handover.ts';
import { architectureNamed } from '../../core/process/architectures.ts';
import { linuxPackagesDirectory } from '../../core/started-here.ts';
import { systemOfConfig } from '../../plan/system-image.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { firstLine } from './first-line.ts';
import { firstLineVariable } from './first-line-variable.ts';
import { foreignPackages } from './foreign-packages.ts';
import { type LinuxPackages, linuxPackages } from './linux-packages.ts';
import { requireStart } from './require-start.ts';
import { shareState } from './shared-state.ts';
import { sharedPaths, sharedVariables } from './shared-with-container.ts';
import type { SimulatedStore, Simulations } from './simulate-somewhere.ts';

const note = (text: string): void => void process.stderr.write(`${text}\n`);

/** Resolves to the command's exit code. Throws EnvironmentError if it cannot run there. */
export async function runInContainer(
  { stores, environments = [] }: Simulations,
  whyNotHere: string,
): Promise<number> {
  const engine = await Engine.open(5_000);
  if (engine.isRemote) throw new EnvironmentError('the Docker engine is on another machine');
  const options = { note, signal: new AbortController().signal };
  const software = await Promise.all(stores.map(softwareOf));
  const installed = software.filter(({ images = [] }) => images.length === 0);
  const packages = installed.flatMap((each) => each.packages ?? []);
  const debian = installed.find((each) => each.debian !== undefined)?.debian;
  note(`Running in a container: ${whyNotHere.split(';')[0]}.`);
  const image = await ensureSimulatorImage(engine, { packages, ...(debian && { debian }) }, options);
  const images: Record<string, string> = {};
  for (const each of software)
    for (const { name, id } of await ensureStoreImages(engine, each, options)) images[name] = id;
  const [script = '', ...argv] = process.argv.slice(1);
  const { NODE_OPTIONS: hooks = '' } = process.env;
  const adapters = stores.map(({ system }) => system).filter(isSystemFile);
  using state = shareState(engine.ownContainer);
  const paths = sharedPaths([script, ...argv, ...adapters], state.directory);
  const { replacements, problems } = await packagesForLinux(engine, adapters, paths, state.directory);
  const command = {
    image: image.id,
    paths,
    replacements,
    // Yarn's Plug'n'Play resolves imports through these hooks.
    variables: { [firstLineVariable]: '1', ...(hooks.includes('.pnp.') && { NODE_OPTIONS: hooks }) },
    usesEngine: Object.keys(images).length > 0 || environments.includes('docker'),
    usesNetwork: environments.length > 0,
    input: firstLine({
      ...sharedVariables(state.directory),
      ...handoverVariables({ compose: composeResults(), images }),
    }),
  };
  for (const [i, store] of stores.entries())
    if (software[i]?.images === undefined)
      await requireStart(engine, { ...command, argv: ['node', script] }, store, {
        problems,
        state: state.directory,
      });
  return await runContained(engine, {
    ...command,
    argv: ['node', script, ...argv],
    stdout: process.stdout,
    stderr: process.stderr,
  });
}

async function softwareOf(store: SimulatedStore): Promise<NodeSoftware> {
  const { software } = (await systemOfConfig(store)) ?? systemNamed(store.system ?? '')?.make({}) ?? {};
  return software ?? {};
}

/** For the packages that the container can see. */
function packagesForLinux(
  engine: Engine,
  adapters: readonly string[],
  paths: readonly string[],
  state: string,
): Promise<LinuxPackages> {
  const target = {
    os: 'linux',
    cpu: architectureNamed(engine.facts.architecture) ?? process.arch,
    libc: 'glibc',
  };
  const directories = adapters.length === 0 ? [] : ['.', ...adapters.map((adapter) => dirname(adapter))];
  const seen = foreignPackages(directories, target).filter(({ directory }) =>
    paths.some((path) => directory.startsWith(path + sep)),
  );
  return linuxPackages(seen, target, join(state, linuxPackagesDirectory), note);
}
