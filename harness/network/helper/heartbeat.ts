// Detects a silent controller. If its machine has died, the connection could stay open for minutes or hours.

const checkMs = 5_000;
/** Count checks instead of measuring time, since this process may itself have been paused. */
const maxSilentChecks = 6;

/** The controller sends empty lines this often. */
export const heartbeatMs = 2_000;

/** `onSilence` is called once. Returns the function to call for each line of the controller. */
export function watchHeartbeat(onSilence: () => void): () => void {
  let silentChecks = 0;
  const timer = setInterval(() => {
    if (++silentChecks < maxSilentChecks) return;
    clearInterval(timer);
    onSilence();
  }, checkMs);
  return () => {
    silentChecks = 0;
  };
}
