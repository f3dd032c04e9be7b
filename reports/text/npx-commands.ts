// Rewrites `faultline` commands to use npx, which finds the project's or the machine's copy.

export function withNpx(text: string): string {
  return text.replace(/(?<![\w/.-]|npx (?:--no )?)faultline(?= (?:-|[a-z]))/g, 'npx faultline');
}
