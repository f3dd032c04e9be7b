// Replacements for the vDSO's clock_gettime and gettimeofday, which work like the stubs in stub-x86-64.S. They change only registers
// that a caller must save.

#ifdef __aarch64__
#include "skew.h"

#define SYS_clock_gettime 113
#define SYS_gettimeofday 169

.macro constant register, value
  mov \register, #((\value) & 0xffff)
  movk \register, #((\value) >> 16), lsl #16
.endm

  .text
  .globl stubStart, stubClockGettime, stubGettimeofday, stubData, stubEnd, skewedTime
  .balign 16
stubStart:

// int64_t skewedTime(int64_t time, const Skew *skew). Changes only x0 and x9 to x13.
skewedTime:
.LskewedTime:
  ldp x9, x10, [x1]             // offset, since
  ldp x11, x12, [x1, #16]       // drift, strobeFrom
  sub x10, x0, x10
  mul x13, x10, x11
  smulh x10, x10, x11
  extr x10, x10, x13, #32
  add x9, x9, x10
  add x9, x9, x0
  ldp x10, x11, [x1, #32]       // strobeUntil, strobePeriod
  cmp x0, x10
  b.ge 1f
  subs x12, x0, x12
  b.lt 1f
  cmp x11, #0                   // a read that races with an update may see a period of zero
  b.le 1f
  udiv x12, x12, x11
  tbnz x12, #0, 1f
  ldr x10, [x1, #48]            // strobeDelta
  add x9, x9, x10
1:bic x0, x9, x9, asr #63       // Linux has no times before 1970.
  ret

// int clock_gettime(clockid_t clock, struct timespec *time). Preserves x14 and x15.
stubClockGettime:
.LclockGettime:
  mov w2, w0
  constant x5, TRUE_TIME_MARK
  mov x8, #SYS_clock_gettime
  svc #0
  mov x5, #0
  cbnz x0, 2f
  cmp w2, #31
  b.hi 2f
  mov w3, #WALL_CLOCKS
  lsr w3, w3, w2
  tbz w3, #0, 2f
  mov x2, x1
  mov x17, x30
  constant x3, NS_PER_SECOND
  ldp x4, x6, [x2]
  madd x4, x4, x3, x6
  adr x16, .Lgeneration
1:ldar x6, [x16]
  add x1, x16, #8
  add x8, x1, #SKEW_BYTES
  tst x6, #1
  csel x1, x1, x8, eq
  mov x0, x4
  bl .LskewedTime
  dmb ishld
  ldr x8, [x16]
  cmp x8, x6
  b.ne 1b
  udiv x4, x0, x3
  msub x6, x4, x3, x0
  stp x4, x6, [x2]
  mov x0, #0
  mov x30, x17
2:ret

// int gettimeofday(struct timeval *time, struct timezone *zone)
stubGettimeofday:
  mov x14, x0
  cbz x1, 1f
  mov x0, #0
  mov x8, #SYS_gettimeofday
  svc #0
1:cbz x14, 2f
  mov x15, x30
  mov x0, #0
  mov x1, x14                   // a timeval has the layout of a timespec
  bl .LclockGettime
  ldr x2, [x14, #8]
  mov x3, #1000
  udiv x2, x2, x3
  str x2, [x14, #8]
  mov x30, x15
2:mov x0, #0
  ret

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
