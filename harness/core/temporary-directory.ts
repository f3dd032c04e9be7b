/** Whether a directory of a node is assumed to hold no durable data. */
export function isTemporaryDirectory(path: string): boolean {
  return /^\/(?:tmp|run|var\/(?:tmp|run|cache|lock)|dev\/shm)(?:\/|$)/.test(path);
}
