#include "sandbox/image-mounts.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sandbox/mounts.h"
#include "support/fail.h"

static struct stat *namespaces;
static int namespaceCount;

/** Shows an absolute path under the working directory, which is about to become the root. */
static void share(const char *path) {
  if (mount(path, path + 1, NULL, MS_BIND | MS_REC, NULL) != 0) failCall(path);
}

// Uses pivot_root rather than chroot, so that the disk sees the same paths of the node's files as the simulator does.
static void mountImage(const void *argument) {
  const ImageDirectories *directories = argument;
  char options[PATH_MAX], machineFiles[PATH_MAX];
  snprintf(options, sizeof options, "lowerdir=%s,upperdir=upper,workdir=work%s", directories->image,
           geteuid() == 0 ? "" : ",userxattr");
  if (chdir(directories->layer) != 0) failCall(directories->layer);
  if (mount("overlay", "root", "overlay", MS_NOSUID | MS_NODEV, options) != 0)
    fail("cannot mount the image with overlayfs (%s); without root, that needs Linux 5.11. Use --env docker",
         strerror(errno));
  if (chdir("root") != 0) failCall("enter the image");
  snprintf(machineFiles, sizeof machineFiles, "%s/.machines", directories->root);
  share("/proc");
  share("/dev");
  share(machineFiles);
  share(directories->node);
  if (mount("tmpfs", "dev/shm", "tmpfs", MS_NOSUID | MS_NODEV, "mode=1777") != 0) failCall("/dev/shm");
  if (syscall(SYS_pivot_root, ".", ".") != 0 || umount2(".", MNT_DETACH) != 0) failCall("make the image the root");
}

void createImageMounts(const ImageDirectories *directories) {
  char target[64], link[PATH_MAX];
  const int mounts = openMountsWith(mountImage, directories);
  if (mounts < 0)
    fail("simulating an image needs mount namespaces; in a container, add --cap-add SYS_ADMIN "
         "--security-opt apparmor=unconfined, or use --env docker");
  namespaces = grow(namespaces, namespaceCount, sizeof *namespaces);
  if (fstat(mounts, &namespaces[namespaceCount++]) != 0) failCall("fstat");
  snprintf(target, sizeof target, "/proc/%d/fd/%d", getpid(), mounts);
  snprintf(link, sizeof link, "%s/mounts", directories->layer);
  if (symlink(target, link) != 0) failCall(link);
}

bool isImageMounts(int descriptor) {
  struct stat file;
  if (fstat(descriptor, &file) != 0) return false;
  for (int i = 0; i < namespaceCount; i++)
    if (namespaces[i].st_ino == file.st_ino && namespaces[i].st_dev == file.st_dev) return true;
  return false;
}
