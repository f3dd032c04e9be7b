// Looks up a registry login where the Docker client stores it: in its configuration or in a credential helper.

import { execa } from 'execa';
import type { DockerConfig, StoredLogin } from './docker-config.ts';

/** In the format of the engine's API. */
interface RegistryLogin {
  readonly serveraddress: string;
  readonly username?: string;
  readonly password?: string;
  readonly identitytoken?: string;
  readonly registrytoken?: string;
}

interface FoundLogin {
  /** Absent: the registry is used without a login. */
  readonly login?: RegistryLogin;
  /** Why a credential helper returned no login, in one line. */
  readonly problem?: string;
}

const hub = 'https://index.docker.io/v1/';
const helperTimeoutMs = 30_000;
/** Credential helpers return this instead of a user name if the secret is a token. */
const tokenName = '<token>';

export async function registryLogin(config: DockerConfig, image: string): Promise<FoundLogin> {
  const server = registryOf(image);
  const names = server === hub ? [hub, 'docker.io', 'index.docker.io'] : [server];
  const stored = storedLogin(config.auths ?? {}, names);
  const fromFile = stored && loginOf(server, stored);
  const helpers = config.credHelpers ?? {};
  const helper = names.map((name) => helpers[name]).find((name) => name !== undefined) ?? config.credsStore;
  if (helper === undefined || helper === '') return fromFile === undefined ? {} : { login: fromFile };
  const asked = await askHelper(helper, server);
  return asked.login === undefined && fromFile !== undefined ? { ...asked, login: fromFile } : asked;
}

/** The name under which the docker client stores the login. */
function registryOf(image: string): string {
  const [first = '', ...rest] = image.split('/');
  const isHost = rest.length > 0 && (/[.:]/.test(first) || first === 'localhost');
  return !isHost || first === 'docker.io' || first === 'index.docker.io' ? hub : first;
}

function storedLogin(
  auths: Readonly<Record<string, StoredLogin>>,
  names: readonly string[],
): StoredLogin | undefined {
  const exact = names.map((name) => auths[name]).find((login) => login !== undefined);
  if (exact !== undefined) return exact;
  const hostOf = (address: string) => address.replace(/^https?:\/\//, '').split('/')[0];
  return Object.entries(auths).find(([address]) => names.includes(hostOf(address) ?? ''))?.[1];
}

function loginOf(serveraddress: string, stored: StoredLogin): RegistryLogin | undefined {
  const { auth = '', identitytoken, registrytoken } = stored;
  const decoded = Buffer.from(auth, 'base64').toString('utf8').replace(/\0+$/, '');
  const colon = decoded.indexOf(':');
  const username = stored.username ?? (colon < 0 ? undefined : decoded.slice(0, colon));
  const password = stored.password ?? (colon < 0 ? undefined : decoded.slice(colon + 1));
  const parts = Object.entries({ username, password, identitytoken, registrytoken }).filter(
    ([, value]) => value !== undefined && value !== '',
  );
  // With a credential store the configuration contains only the names of registries.
  return parts.length === 0 ? undefined : { serveraddress, ...Object.fromEntries(parts) };
}

async function askHelper(name: string, server: string): Promise<FoundLogin> {
  const program = `docker-credential-${name}`;
  const { stdout, stderr, failed, code, shortMessage } = await execa(program, ['get'], {
    input: server,
    reject: false,
    timeout: helperTimeoutMs,
  });
  const said = `${stdout ?? ''}${stderr ?? ''}`.replaceAll(/\s+/g, ' ').trim();
  if (failed) {
    if (/credentials not found|not found in native keychain/i.test(said)) return {};
    const reason = code === 'ENOENT' ? 'command not found' : said || shortMessage;
    return { problem: `${program} returned no credentials for ${server}: ${reason}` };
  }
  try {
    const { Username: username, Secret: secret } = JSON.parse(stdout) as { Username: string; Secret: string };
    const login = username === tokenName ? { identitytoken: secret } : { username, password: secret };
    return { login: { serveraddress: server, ...login } };
  } catch {
    return { problem: `${program} returned no credentials for ${server}: its output is not JSON` };
  }
}
