// `Node.excuseExits`, with which a system or a fault for version 0.3.0 says that it ends a node's process itself.

import type {
  Environment,
  EnvironmentOptions,
  EnvironmentProvider,
  NodeName,
  UnexpectedExit,
} from '../../core/environment.ts';

/** Brings up the environment, and adds the function to each node that lacks it. The nodes keep their identity, since systems use them as keys. */
export async function upWithExcuseExits(
  provider: EnvironmentProvider,
  options: EnvironmentOptions,
): Promise<Environment> {
  const causes = new Map<NodeName, 'any' | 'disk-errors'>();
  const isPlanned = ({ node, failedDiskCalls }: UnexpectedExit): boolean =>
    causes.get(node) === 'any' || (causes.has(node) && failedDiskCalls?.ofNode !== 0);
  const environment = await provider.up({
    ...options,
    onUnexpectedExit: (exit) =>
      options.onUnexpectedExit(
        isPlanned(exit) ? { ...exit, plannedBecause: 'excuseExits(true) was in effect' } : exit,
      ),
  });
  for (const node of environment.nodes) {
    const value = (isExcused: boolean, cause?: 'disk-errors'): void =>
      void (isExcused ? causes.set(node.name, cause ?? 'any') : causes.delete(node.name));
    if (!('excuseExits' in node)) Reflect.defineProperty(node, 'excuseExits', { value, writable: true });
  }
  return environment;
}
