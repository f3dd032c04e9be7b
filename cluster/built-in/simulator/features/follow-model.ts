// Compares a cluster's answers with those of the model.

import type { CheckedCluster } from './checked-cluster.ts';
import { ensureEqual } from './feature-check.ts';
import { type ModelStep, modelKeys, type RegisterModel } from './register-model.ts';

/** Sends the step's request to a random node. */
export async function follow(cluster: CheckedCluster, { request, expected }: ModelStep): Promise<void> {
  const { to, code, body } = await cluster.api.ask(cluster.anyNode(), request);
  ensureEqual(`the answer to ${to}`, code === 'ok' ? withoutVersions(body) : code, expected);
}

export async function compareKeys(cluster: CheckedCluster, model: RegisterModel): Promise<void> {
  for (const key of modelKeys) await follow(cluster, model.read(key));
}

/** The API specifies only the order of versions. */
function withoutVersions(body: object): unknown {
  return JSON.parse(JSON.stringify(body), (name, value: unknown) => (name === 'version' ? undefined : value));
}
