#include "arch/legacy-calls.h"

#include <fcntl.h>

SystemCall modernForm(SystemCall call) {
#ifdef __x86_64__
  const u64 here = (u64)AT_FDCWD, first = call.arguments.at[0], second = call.arguments.at[1];
  switch (call.number) {
    case SYS_open: return (SystemCall){SYS_openat, {{here, first, second, call.arguments.at[2]}}};
    case SYS_creat: return (SystemCall){SYS_openat, {{here, first, O_CREAT | O_WRONLY | O_TRUNC, second}}};
    case SYS_stat: return (SystemCall){SYS_newfstatat, {{here, first, second}}};
    case SYS_lstat: return (SystemCall){SYS_newfstatat, {{here, first, second, AT_SYMLINK_NOFOLLOW}}};
    case SYS_mkdir: return (SystemCall){SYS_mkdirat, {{here, first, second}}};
    case SYS_link: return (SystemCall){SYS_linkat, {{here, first, here, second}}};
    case SYS_symlink: return (SystemCall){SYS_symlinkat, {{first, here, second}}};
    case SYS_unlink: return (SystemCall){SYS_unlinkat, {{here, first}}};
    case SYS_rmdir: return (SystemCall){SYS_unlinkat, {{here, first, AT_REMOVEDIR}}};
    case SYS_rename: return (SystemCall){SYS_renameat, {{here, first, here, second}}};
    case SYS_mknod: return (SystemCall){SYS_mknodat, {{here, first, second, call.arguments.at[2]}}};
    case SYS_readlink: return (SystemCall){SYS_readlinkat, {{here, first, second, call.arguments.at[2]}}};
    case SYS_chmod: return (SystemCall){SYS_fchmodat, {{here, first, second}}};
    case SYS_chown: return (SystemCall){SYS_fchownat, {{here, first, second, call.arguments.at[2]}}};
    case SYS_lchown: return (SystemCall){SYS_fchownat, {{here, first, second, call.arguments.at[2], AT_SYMLINK_NOFOLLOW}}};
    // Their times use different units from `utimensat`, and are never read.
    case SYS_utime:
    case SYS_utimes: return (SystemCall){SYS_futimesat, {{here, first, second}}};
  }
#endif
  return call;
}
