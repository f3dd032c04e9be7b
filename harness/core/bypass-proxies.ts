// Makes requests to nodes bypass any HTTP proxy set in the environment. A proxy would respond on behalf of a dead node, and
// could not reach a node on 127.0.0.1.

import http from 'node:http';

/**
 * Makes this process and its future children reach `host` directly. Needed for user code that calls `fetch`, node:http or a
 * library that reads HTTP_PROXY.
 */
export function bypassProxies(host: string): void {
  const hasProxy = Object.entries(process.env).some(
    ([name, value]) => /^(?:https?|all)_proxy$/i.test(name) && value,
  );
  if (!hasProxy) return;
  const known = process.env['no_proxy'] || process.env['NO_PROXY'] || '';
  const hosts = known.split(/[\s,]+/).filter((entry) => entry !== '');
  if (hosts.includes(host) || hosts.includes('*')) return;
  // Some tools read the lowercase variable, and others the uppercase one.
  process.env['no_proxy'] = [...hosts, host].join(',');
  process.env['NO_PROXY'] = process.env['no_proxy'];
  const usesProxies =
    (process.env['NODE_USE_ENV_PROXY'] ?? '') !== '' || process.execArgv.includes('--use-env-proxy');
  // Node.js reads the variables only once, at least for node:http.
  if (usesProxies) http.setGlobalProxyFromEnv();
}
