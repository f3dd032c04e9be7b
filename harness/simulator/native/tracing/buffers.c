#include "tracing/buffers.h"

#include <stddef.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include "tracing/tracee.h"

enum { MAX_PARTS = 1024 };

bool buffersOfHeader(const Thread *thread, u64 header, Buffers *buffers) {
  struct msghdr message;
  if (!readMemory(thread, header, &message, sizeof message)) return false;
  *buffers = (Buffers){
      .isVector = true,
      .data = (u64)message.msg_iov,
      .count = (u64)message.msg_iovlen,
      .name = (u64)message.msg_name,
      .nameSize = message.msg_namelen,
      .nameSizeAddress = header + offsetof(struct msghdr, msg_namelen),
      .header = header,
  };
  return true;
}

bool buffersOfCall(const Thread *thread, Buffers *buffers) {
  ARGUMENTS(thread, descriptor, data, count, flags, name, nameSize);
  const long call = callNumber(thread);
  if (call == SYS_sendmsg || call == SYS_recvmsg) return buffersOfHeader(thread, args.data, buffers);
  *buffers = (Buffers){.isVector = call == SYS_readv || call == SYS_writev, .data = args.data, .count = args.count};
  if (call == SYS_sendto || call == SYS_recvfrom) buffers->name = args.name;
  if (call == SYS_sendto) buffers->nameSize = (socklen_t)args.nameSize;
  if (call == SYS_recvfrom) buffers->nameSizeAddress = args.nameSize;
  return true;
}

int messageFlags(const Thread *thread) {
  switch (callNumber(thread)) {
    case SYS_recvmsg:
    case SYS_sendmsg: return (int)argumentsOf(thread).at[2];
    case SYS_recvfrom:
    case SYS_sendto:
    case SYS_recvmmsg:
    case SYS_sendmmsg: return (int)argumentsOf(thread).at[3];
    default: return 0;
  }
}

/** Returns the number of parts, which are valid until the next call. */
static size_t readParts(const Thread *thread, const Buffers *buffers, const struct iovec **result) {
  static struct iovec parts[MAX_PARTS];
  *result = parts;
  parts[0] = (struct iovec){(void *)buffers->data, buffers->count};
  if (!buffers->isVector) return 1;
  return buffers->count <= MAX_PARTS && readMemory(thread, buffers->data, parts, buffers->count * sizeof *parts)
             ? buffers->count
             : 0;
}

size_t totalSize(const Thread *thread, const Buffers *buffers) {
  const struct iovec *parts;
  size_t size = 0;
  for (size_t i = 0, count = readParts(thread, buffers, &parts); i < count; i++) size += parts[i].iov_len;
  return size;
}

struct iovec partAfter(const Thread *thread, const Buffers *buffers, size_t offset) {
  const struct iovec *parts;
  for (size_t i = 0, count = readParts(thread, buffers, &parts); i < count; offset -= parts[i++].iov_len)
    if (offset < parts[i].iov_len) return (struct iovec){(char *)parts[i].iov_base + offset, parts[i].iov_len - offset};
  return (struct iovec){NULL, 0};
}

bool copyFromBuffers(const Thread *thread, const Buffers *buffers, char *to, size_t size) {
  const struct iovec *parts, local = {to, size};
  const size_t count = readParts(thread, buffers, &parts);
  return process_vm_readv(thread->tid, &local, 1, parts, count, 0) == (ssize_t)size;
}

bool copyToBuffers(const Thread *thread, const Buffers *buffers, const char *from, size_t size) {
  const struct iovec *parts, local = {(void *)(uintptr_t)from, size};
  const size_t count = readParts(thread, buffers, &parts);
  return process_vm_writev(thread->tid, &local, 1, parts, count, 0) == (ssize_t)size;
}
