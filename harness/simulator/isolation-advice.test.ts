import { expect, it } from 'vitest';
import { type Host, isolationAdvice } from './isolation-advice.ts';

const ubuntu = {
  'kernel.apparmor_restrict_unprivileged_userns': '1',
  'kernel.unprivileged_userns_clone': '1',
};
const hostWith = (parameters: Record<string, string>, more: Partial<Host> = {}): Host => ({
  isContainer: false,
  isRoot: false,
  sysctl: (name) => parameters[name],
  ...more,
});

it.each([
  [hostWith(ubuntu), /sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0$/],
  [hostWith({ 'user.max_user_namespaces': '0' }), /sudo sysctl -w user.max_user_namespaces=\d+$/],
  [hostWith({}), /or run as root$/],
  [hostWith(ubuntu, { isContainer: true, isRoot: true }), /container with .*SYS_ADMIN .*seccomp=unconfined/],
  [hostWith({}, { isContainer: true }), /container with .*systempaths.* .*seccomp=unconfined/],
])('the advice on namespaces fits the host: %#', (host, advice) => {
  expect(isolationAdvice({ fixedProcessNumbers: false }, host)).toMatch(advice);
});

it('has no advice for a run that lacked nothing', () => {
  expect(
    isolationAdvice({ fixedAddresses: true, fixedProcessNumbers: true }, hostWith(ubuntu)),
  ).toBeUndefined();
});
