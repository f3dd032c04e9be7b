// Looks up a variable in a function's closure. Only the inspector can; its session stays in this thread, and opens no port.

import type { Runtime, Session } from 'node:inspector';
import { createRequire } from 'node:module';

/** The inspector exchanges objects with this module through a global. */
const slot = 'faultlineCapturedVariable';

/** The object in that variable. Undefined if it holds none, or if Node.js was built without the inspector. */
export function capturedObject(closure: unknown, variable: string): object | undefined {
  if (!process.features.inspector) return undefined;
  const inspector = createRequire(import.meta.url)('node:inspector') as typeof import('node:inspector');
  const session = new inspector.Session();
  session.connect();
  try {
    Reflect.set(globalThis, slot, closure);
    const { result } = ask<Runtime.EvaluateReturnType>(session, 'evaluate', { expression: slot });
    const objectId = variablesOf(session, result).find(({ name }) => name === variable)?.value?.objectId;
    if (objectId === undefined) return undefined;
    ask(session, 'callFunctionOn', { objectId, functionDeclaration: `function () { ${slot} = this; }` });
    return Reflect.get(globalThis, slot) as object;
  } finally {
    Reflect.deleteProperty(globalThis, slot);
    session.disconnect();
  }
}

/** Innermost first, and without the globals. */
function variablesOf(session: Session, closure: Runtime.RemoteObject): readonly Runtime.PropertyDescriptor[] {
  const propertiesOf = ({ objectId }: Runtime.RemoteObject): Runtime.GetPropertiesReturnType =>
    ask(session, 'getProperties', { objectId, ownProperties: true });
  const scopes = propertiesOf(closure).internalProperties?.find(({ name }) => name === '[[Scopes]]')?.value;
  if (scopes === undefined) return [];
  return propertiesOf(scopes).result.flatMap(({ value: scope }) =>
    scope?.objectId === undefined || scope.description === 'Global' ? [] : propertiesOf(scope).result,
  );
}

/** A session in the same thread answers before `post` returns. */
// oxlint-disable-next-line no-unnecessary-type-parameters -- the method decides the type
function ask<Answer>(session: Session, method: string, parameters: object): Answer {
  let answer: unknown;
  session.post(`Runtime.${method}`, parameters, (error, result) => {
    answer = error ?? result;
  });
  if (answer instanceof Error) throw answer;
  return answer as Answer;
}
