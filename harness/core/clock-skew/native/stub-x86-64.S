// Replacements for the vDSO's clock_gettime, gettimeofday and time. vdso.c copies everything from stubStart to stubEnd into the
// unused end of a process's vDSO, so the code is position-independent. It needs 32 bytes of stack.

#ifdef __x86_64__
#include "skew.h"

#define SYS_gettimeofday 96
#define SYS_clock_gettime 228

  .text
  .globl stubStart, stubClockGettime, stubGettimeofday, stubTime, stubData, stubEnd, skewedTime
  .balign 16
stubStart:

// int64_t skewedTime(int64_t time, const Skew *skew). Changes only rax, rcx and rdx.
skewedTime:
.LskewedTime:
  mov %rdi, %rax
  sub 8(%rsi), %rax             // since
  imulq 16(%rsi)                // drift
  shrd $32, %rdx, %rax
  add (%rsi), %rax              // offset
  lea (%rax, %rdi), %rcx
  cmp 32(%rsi), %rdi            // strobeUntil
  jge 1f
  mov %rdi, %rax
  sub 24(%rsi), %rax            // strobeFrom
  jl 1f
  cmpq $0, 40(%rsi)             // strobePeriod, which a read that races with an update may see as zero
  jle 1f
  xor %edx, %edx
  divq 40(%rsi)
  test $1, %al
  jnz 1f
  add 48(%rsi), %rcx            // strobeDelta
1:xor %eax, %eax                // Linux has no times before 1970.
  test %rcx, %rcx
  cmovns %rcx, %rax
  ret

// int clock_gettime(clockid_t clock, struct timespec *time)
stubClockGettime:
.LclockGettime:
  mov $TRUE_TIME_MARK, %r9d
  mov $SYS_clock_gettime, %eax
  syscall
  xor %r9d, %r9d
  test %rax, %rax
  jnz 2f
  cmp $31, %edi
  ja 2f
  mov $WALL_CLOCKS, %ecx
  bt %edi, %ecx
  jnc 2f
  mov %rsi, %r8
  imul $NS_PER_SECOND, (%r8), %rdi
  add 8(%r8), %rdi
1:mov .Lgeneration(%rip), %r10
  mov %r10d, %eax
  and $1, %eax
  imul $SKEW_BYTES, %eax
  lea .Lskews(%rip), %rsi
  add %rax, %rsi
  call .LskewedTime
  cmp .Lgeneration(%rip), %r10
  jne 1b
  mov $NS_PER_SECOND, %ecx
  xor %edx, %edx
  div %rcx
  mov %rax, (%r8)
  mov %rdx, 8(%r8)
  xor %eax, %eax
2:ret

// Returns the skewed seconds in rax and nanoseconds in rdx. Preserves rdi.
.Lnow:
  push %rdi
  sub $16, %rsp
  xor %edi, %edi
  mov %rsp, %rsi
  call .LclockGettime
  pop %rax
  pop %rdx
  pop %rdi
  ret

// int gettimeofday(struct timeval *time, struct timezone *zone)
stubGettimeofday:
  test %rsi, %rsi
  jz 1f
  push %rdi
  xor %edi, %edi
  mov $SYS_gettimeofday, %eax
  syscall
  pop %rdi
1:test %rdi, %rdi
  jz 2f
  call .Lnow
  mov %rax, (%rdi)
  mov %edx, %eax
  xor %edx, %edx
  mov $1000, %ecx
  div %ecx
  mov %rax, 8(%rdi)
2:xor %eax, %eax
  ret

// time_t time(time_t *seconds)
stubTime:
  call .Lnow
  test %rdi, %rdi
  jz 1f
  mov %rax, (%rdi)
1:ret

// The parity of the generation selects the current skew. An update writes the other one and then increments the generation, so no
// thread has to stop for it.
  .balign 16
stubData:
.Lgeneration:
  .quad 0
.Lskews:
  .zero 2 * SKEW_BYTES
  .balign 16
stubEnd:
#endif

  .section .note.GNU-stack, "", %progbits
