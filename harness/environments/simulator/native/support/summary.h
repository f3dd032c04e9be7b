// Writes a summary of the run, for `replay` and for human readers.
#ifndef SUPPORT_SUMMARY_H
#define SUPPORT_SUMMARY_H

void writeSummary(const char *path, const char *seed, int exitCode);

#endif
