// Apart from first-line.ts, so that the entry point can load it alone.

/** Set for a command that has moved itself into a container. */
export const firstLineVariable = 'FAULTLINE_READS_FIRST_LINE';
