// Asks the cluster whether it would allow a run, without changing anything.

import { EnvironmentError } from '../../../core/errors.ts';
import { type HelperSettings, helperArguments } from './helper-pod.ts';
import { type KubectlSettings, kubectl, kubectlWithInput } from './kubectl.ts';
import type { Pod } from './pods.ts';

/** What a run needs in the pods' namespace, as `VERB RESOURCE[/SUBRESOURCE]`. */
const permissions: readonly string[] = [
  ...['get', 'list', 'watch', 'create', 'delete'].map((verb) => `${verb} pods`),
  'create pods/attach',
  'create pods/portforward',
];

/** Throws EnvironmentError with the missing permissions, or with the reason why a helper pod would be rejected. */
export async function refuseForbidden(pod: Pod, settings: HelperSettings): Promise<void> {
  const missing = await missingPermissions(pod.namespace, settings);
  if (missing.length > 0)
    throw new EnvironmentError(
      `you lack these permissions in the namespace ${pod.namespace}: ${missing.join(', ')}; see docs/reference/running-clusters.md#kubernetes for a Role that grants them`,
    );
  try {
    // Runs the admission controllers, such as Pod Security and quotas.
    await kubectl(settings, ...helperArguments(pod, 'dry-run', settings), '--dry-run=server');
  } catch (error) {
    const { message } = error as Error;
    // Opening the helper reports which run holds the pod.
    if (!message.includes('AlreadyExists'))
      throw new EnvironmentError(explainRejection(message, pod), { cause: error });
  }
}

async function missingPermissions(namespace: string, settings: KubectlSettings): Promise<readonly string[]> {
  const items = permissions.map((permission) => {
    const [verb, resource, subresource] = permission.split(/[ /]/);
    const resourceAttributes = { namespace, verb, resource, subresource };
    return {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SelfSubjectAccessReview',
      spec: { resourceAttributes },
    };
  });
  const output = await kubectlWithInput(settings, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }), [
    'create',
    '--filename=-',
    '--validate=false',
    String.raw`--output=jsonpath={.status.allowed}{"\n"}`,
  ]);
  const answers = output.split('\n');
  return permissions.filter((_, index) => answers[index] !== 'true');
}

function explainRejection(message: string, { namespace }: Pod): string {
  const level = /violates PodSecurity "(\w+)/.exec(message)?.[1];
  return level === undefined
    ? `the cluster would reject a helper pod: ${message.replace(/^.* is forbidden: /, '')}`
    : `the namespace ${namespace} enforces the Pod Security level ${level}, which forbids the helper pods' hostPID and capabilities; to allow them, run: kubectl label namespace ${namespace} pod-security.kubernetes.io/enforce=privileged --overwrite`;
}
