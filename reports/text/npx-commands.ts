// Rewrites `faultline` commands to use npx, which finds the project's or the machine's copy.

/** Quoted log lines may have the words of the simulator's directory, which are not a command. */
export function withNpx(text: string): string {
  return text.replace(/(?<![\w/.-]|yarn |npx (?:--no )?)faultline(?= (?!sim )(?:-|[a-z]))/g, 'npx faultline');
}
