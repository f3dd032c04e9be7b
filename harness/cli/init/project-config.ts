// Decides which store the configuration file gates after `init`, and says so if that is not the user's.

import { existsSync, readFileSync } from 'node:fs';
import { normalize, resolve } from 'node:path';
import { type SystemEntry, systemNamed, systems } from '../../../cluster/systems/registry.ts';
import { findAdapters } from '../../campaigns/gate/find-adapters.ts';
import { configIn, findConfig } from '../../campaigns/gate/load-config.ts';
import { UsageError } from '../../core/errors.ts';
import { readOrUndefined } from '../../core/process/os-process.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { imagesOf, systemOfConfig } from '../../plan/system-image.ts';
import { adapterHere, isSystemFile } from '../../plan/user-files/system-file.ts';
import { type GatedStore, storeOfConfig, withoutComments } from '../../templates/config-file.ts';
import { composeFilesHere } from './compose-project.ts';

export const configPath = 'faultline.config.mjs';

/** The store of a configuration that `init` may replace: an unedited one for the built-in register, or for a copied adapter. */
export function provisionalStore(): GatedStore | undefined {
  if (configIn('.') !== configPath) return undefined;
  const store = storeOfConfig(readFileSync(configPath, 'utf8'));
  return store?.system === undefined || store.isFallback ? store : undefined;
}

/** A copied adapter may be only for reference, so it displaces no other store. */
export function mayConfigureCopy(force: boolean): boolean {
  if (adapterHere() !== undefined) return false;
  const earlier = provisionalStore();
  return earlier === undefined ? findConfig('.') === undefined : force || earlier.system === undefined;
}

/** The store for a workflow. `isConfigured`: the project's own configuration decides what runs. Throws UsageError. */
export async function storeForWorkflow(
  given: string | undefined,
  isConfigured: boolean,
): Promise<GatedStore> {
  const entry = given === undefined ? undefined : systemNamed(given);
  if (entry !== undefined) return bundledStore(entry);
  if (given !== undefined && !existsSync(given)) throw missingSystem(given);
  const copied = provisionalStore();
  const chosen = given ?? adapterHere() ?? copied?.system;
  if (copied?.system !== undefined && normalize(chosen ?? '') === normalize(copied.system))
    return { ...copied, isFallback: false };
  const found = given === undefined ? findAdapters() : [given];
  const named = isConfigured && given === undefined ? found.filter(isNamedInConfig) : found;
  if (named.length > 1 && !isConfigured)
    throw new UsageError(
      `init: nothing was written, because this project has several adapters (${named.join(', ')}); choose the one to gate, as in --system ${named[0]}`,
    );
  const [system = chosen] = named;
  return { system, ...(await inspectAdapter(system, system === chosen)) };
}

function bundledStore(entry: SystemEntry): GatedStore {
  // Beside an adapter, a configuration that names no system would be for that adapter.
  if (entry.name === 'register') return { system: findAdapters().length > 0 ? entry.name : undefined };
  return { system: entry.name, needsDocker: true, bundled: firstTestOf(entry) };
}

export function firstTestOf(entry: SystemEntry): NonNullable<GatedStore['bundled']> {
  const [workload = 'register'] = Object.keys(entry.make({}).objects ?? {});
  return entry.firstTest ?? { workload, nodes: Math.min(3, entry.nodes.max) };
}

function missingSystem(given: string): UsageError {
  if (isSystemFile(given)) return new UsageError(`--system ${given}: does not exist`);
  const names = systems.map(({ name }) => name);
  return unknownName('--system', given, names);
}

/** A generated workflow would install another copy of Faultline, and test that copy's register. Throws UsageError. */
export function refuseOwnRegister({ system = 'register' }: GatedStore): void {
  if (resolve('.') !== resolve(scriptPath('..')) || !systemNamed(system)?.isBuiltIn) return;
  throw new UsageError(
    `init: nothing was written, because this is Faultline's own repository, where "npm run gate" and .github/workflows/gate.yml already gate the register; to gate your store, run init in its project`,
  );
}

/** The workflow runs the tests in the project's own configuration file. Throws UsageError. */
export function refuseUnnamedSystem(system: string, config: string): void {
  if (isNamedInConfig(system)) return;
  throw new UsageError(
    `init: nothing was written, because the workflow runs the tests in ${config}, which does not name ${system}; set system: '${system}' in that file, or remove --system`,
  );
}

/** Without an adapter that loads, a Compose file suggests Docker. A file that only looks like an adapter is not run. */
async function inspectAdapter(
  adapter: string | undefined,
  mayRun: boolean,
): Promise<Omit<GatedStore, 'system'>> {
  const source = adapter === undefined ? '' : (readOrUndefined(adapter) ?? '');
  const has = (members: string): boolean => new RegExp(String.raw`\b(?:${members})["']?\s*[:,]`).test(source);
  // Loading runs the file, which may be the project's own module of that name.
  if (adapter !== undefined && !(mayRun && has('compose|image|roles')))
    return { needsDocker: has('compose|image'), fixedNodes: has('compose|roles') ? 0 : undefined };
  const system =
    adapter === undefined ? undefined : await systemOfConfig({ system: adapter }).catch(() => undefined);
  if (system === undefined) {
    const needsDocker = composeFilesHere().length > 0;
    return { needsDocker, fixedNodes: needsDocker ? 0 : undefined };
  }
  const servers = system.roles?.flatMap(({ nodes, isOneShot }) => (isOneShot ? [] : nodes));
  return { needsDocker: imagesOf(system).length > 0, fixedNodes: servers?.length };
}

/** What the user must know about the gate once `init` has written its files. */
export function gateWarnings(adapters: readonly string[]): readonly string[] {
  const config = configIn('.') ?? findConfig('.');
  const ungated = adapters.filter((adapter) => !isNamedInConfig(adapter));
  if (config === undefined)
    return ungated.map(
      (adapter) => `No configuration was written for ${adapter}, since this project has ${adapterHere()}`,
    );
  const namesSystem = /\b(?:system|bin|from|require)\b/.test(configCode());
  if (ungated.length > 0 && (namesSystem || ungated[0] !== adapterHere()))
    return [
      `warning: ${config} does not name ${ungated.join(' or ')}, so the gate does not test it; to change that, set system: '${ungated[0]}' in that file`,
    ];
  if (namesSystem || adapters.length > 0) return [];
  return [
    `warning: no adapter was found, so ${config} gates Faultline's built-in register, not your system; write an adapter with "faultline init", or name yours with --system`,
  ];
}

function isNamedInConfig(adapter: string): boolean {
  return ['/', "'", '"'].some((before) => configCode().includes(before + normalize(adapter)));
}

function configCode(): string {
  const config = configIn('.') ?? findConfig('.');
  return config === undefined ? '' : withoutComments(readFileSync(config, 'utf8'));
}
