// Shows the user's files under fixed paths, so that a run does not depend on where the project is.
#ifndef SANDBOX_PROJECT_VIEW_H
#define SANDBOX_PROJECT_VIEW_H

#include <stdbool.h>

/** Plans to show `source` at `target`, which is below the root. A mount hides the real path; a symbolic link does not. */
void addView(const char *source, const char *target, bool isMount);
/** Creates the views. Without `canMount`, all are symbolic links. */
void createViews(bool canMount);

#endif
