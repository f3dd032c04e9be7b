// Writes a summary of the run, for `replay` and for human readers.
#ifndef CONTROL_SUMMARY_H
#define CONTROL_SUMMARY_H

void writeSummary(const char *path, const char *seed, int exitCode);

#endif
