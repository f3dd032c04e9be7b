// State that belongs to one run. A simulator that serves several runs resets it between them.
#ifndef SUPPORT_PER_RUN_H
#define SUPPORT_PER_RUN_H

/** Marks a global or static variable. Memory that it points to is not freed, so a simulator serves only a few runs. */
#define PER_RUN __attribute__((section("per_run")))

void savePerRunState(void);
/** Gives each marked variable the value that it had at `savePerRunState`. */
void restorePerRunState(void);

#endif
