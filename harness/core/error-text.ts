// The message of an error, which in user code and client libraries may be any thrown value.

/** Includes the innermost cause, which `fetch` and other libraries hide. */
export function errorText(error: unknown): string {
  const messages = causes(error).map(messageOf);
  const outermost = messages[0] ?? messageOf(error);
  const innermost = messages.at(-1) ?? outermost;
  return outermost.includes(innermost) ? outermost : `${outermost}: ${innermost}`;
}

function messageOf(thrown: unknown): string {
  if (typeof thrown === 'string') return thrown;
  const { message, code } = Object(thrown) as { message?: unknown; code?: unknown };
  if (typeof message === 'string' && message !== '') return message;
  if (typeof code === 'string') return code;
  try {
    return JSON.stringify(thrown) ?? String(thrown);
  } catch {
    return String(thrown);
  }
}

/** The error and all of its causes. */
export function causes(error: unknown): readonly object[] {
  const found: object[] = [];
  for (const queue = [error]; queue.length > 0 && found.length < 10;) {
    const next = queue.shift();
    if (typeof next !== 'object' || next === null) continue;
    found.push(next);
    const { cause, errors } = next as { cause?: unknown; errors?: unknown };
    queue.push(cause, ...(Array.isArray(errors) ? (errors as unknown[]) : []));
  }
  return found;
}
