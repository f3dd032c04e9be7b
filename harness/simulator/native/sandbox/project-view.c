#include "sandbox/project-view.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "sandbox/mounts.h"
#include "support/fail.h"

typedef struct {
  const char *source, *target;
  bool isMount;
} View;

static View *views;
static int viewCount;

void addView(const char *source, const char *target, bool isMount) {
  views = grow(views, viewCount, sizeof *views);
  views[viewCount++] = (View){source, target, isMount};
}

void createViews(bool canMount) {
  for (const View *view = views; view < views + viewCount; view++) {
    const int source = canMount && view->isMount ? open(view->source, O_PATH | O_CLOEXEC) : -1;
    if (source >= 0) {
      bindMount(view->target, source);
      continue;
    }
    makeParentDirectories(view->target);
    if (symlink(view->source, view->target) != 0 && errno != EEXIST) failCall(view->target);
  }
}
