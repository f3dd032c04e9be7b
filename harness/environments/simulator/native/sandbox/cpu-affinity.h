// All programs share one processor core: the kernel never runs two at once, not even for a moment.
#ifndef SANDBOX_CPU_AFFINITY_H
#define SANDBOX_CPU_AFFINITY_H

/** Stays on the core that the fewest other simulations use. Those in other containers are not seen. */
void useFreeCore(void);

#endif
