// Tells which error messages are the same error.

import { stableLine } from './crash-logs/crash-site.ts';

/** The error without its IDs, tokens and addresses. An HTTP status stays, since it may be all that tells two errors apart. */
export function kindOfError(text: string, nodes: readonly string[] = []): string {
  const [, status] = /(?:^|\b(?:HTTP|status|code|with)\W{1,3})([45]\d\d)\b/i.exec(text) ?? [];
  const words = stableLine(
    text.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '0' : word)),
    nodes,
  );
  return status === undefined ? words : `${words} (${status})`;
}
