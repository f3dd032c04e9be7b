// The proxies for a build, as build arguments: first from the Docker client's configuration, then from the environment.

import type { DockerConfig, StoredProxies, Variables } from '../engine/docker-config.ts';

const names = {
  HTTP_PROXY: 'httpProxy',
  HTTPS_PROXY: 'httpsProxy',
  FTP_PROXY: 'ftpProxy',
  ALL_PROXY: 'allProxy',
  NO_PROXY: 'noProxy',
} as const satisfies Readonly<Record<string, keyof StoredProxies>>;

interface ProxySources {
  readonly config: DockerConfig;
  /** The address of the engine, which may have its own proxies in the configuration. */
  readonly engine: string;
  readonly variables: Variables;
  /** Whether a build reaches this process at 127.0.0.1. */
  readonly sharesLoopback: boolean;
}

/** In both upper and lower case, since tools read one or the other. */
export function buildProxies({
  config,
  engine,
  variables,
  sharesLoopback,
}: ProxySources): Record<string, string> {
  const configured = config.proxies?.[engine] ?? config.proxies?.['default'] ?? {};
  const found: Record<string, string> = {};
  for (const [name, key] of Object.entries(names)) {
    const small = name.toLowerCase();
    const ofEnvironment = variables[name] || variables[small] || '';
    const isReached = sharesLoopback || !isLoopback(ofEnvironment);
    const value = configured[key] || (isReached ? ofEnvironment : '');
    if (value !== '') Object.assign(found, { [name]: value, [small]: value });
  }
  return found;
}

function isLoopback(proxy: string): boolean {
  return /^(?:[a-z0-9]+:\/\/)?(?:[^@/]*@)?(?:localhost|127\.[\d.]+|\[::1\])(?::\d+)?(?:\/|$)/i.test(proxy);
}
