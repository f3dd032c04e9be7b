// Pins all processes to one CPU, so that the kernel never runs two at once, even briefly.
#ifndef SANDBOX_CPU_AFFINITY_H
#define SANDBOX_CPU_AFFINITY_H

/** Picks the CPU that the fewest other simulations use. Simulations in other containers are not visible. */
void useFreeCore(void);

#endif
