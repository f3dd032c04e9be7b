#include "control.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "disk.h"
#include "mounts.h"
#include "network.h"
#include "pauses.h"
#include "scheduler.h"
#include "trace.h"
#include "triggers.h"

enum { MOST_WORDS = MAX_MACHINES * MAX_MACHINES + 8, WRONG = -1, DONE = 0 };

typedef struct {
  char *words[MOST_WORDS + 1]; // without the name of the order
  int count;
  char *answer;
  int size;
} Order;

/** A number that is the whole word. */
static bool readNumber(const char *word, double *number) {
  char *end;
  if (word == NULL || *word == 0) return false;
  *number = strtod(word, &end);
  return *end == 0 && *number == *number;
}

static bool readMachine(const char *word, Machine **machine) {
  *machine = word == NULL ? NULL : existingMachine(word);
  return *machine != NULL;
}

static int addMachines(Order *order) {
  int length = 0;
  for (int i = 0; i < order->count; i++) {
    const Machine *machine = machineNamed(order->words[i]);
    length += snprintf(order->answer + length, (size_t)(order->size - length), "%s %s\n", machine->name,
                       addressText(machine));
  }
  return length;
}

/** `A>B C>D`, from the word `first` on. */
static int setRules(const Order *order, int first, Rule rule) {
  if (order->count <= first) return WRONG;
  for (int i = first; i < order->count; i++) {
    char *to = strchr(order->words[i], '>');
    Machine *a, *b;
    if (to == NULL) return WRONG;
    *to++ = 0;
    if (!readMachine(order->words[i], &a) || !readMachine(to, &b)) return WRONG;
    linkBetween(a, b)->rule = rule;
    if (rule.resets) resetConnections(a, b);
  }
  releaseMessages();
  return DONE;
}

static int drop(Order *order) {
  return setRules(order, 0, (Rule){.drops = true});
}
static int reset(Order *order) {
  return setRules(order, 0, (Rule){.resets = true});
}
static int pass(Order *order) {
  return setRules(order, 0, (Rule){0});
}
static int delay(Order *order) {
  double delay, jitter;
  if (order->count < 3 || !readNumber(order->words[0], &delay) || !readNumber(order->words[1], &jitter)) return WRONG;
  if (delay < 0 || jitter < 0) return WRONG;
  return setRules(order, 2, (Rule){.delay = (u64)(delay * MILLISECONDS), .jitter = (u64)(jitter * MILLISECONDS)});
}
static int limit(Order *order) {
  double bytes;
  if (!readNumber(order->words[0], &bytes) || bytes < 1) return WRONG;
  return setRules(order, 1, (Rule){.bytesPerSecond = (u64)bytes});
}
static int loss(Order *order) {
  double lost;
  if (!readNumber(order->words[0], &lost) || lost < 0 || lost >= 1) return WRONG;
  return setRules(order, 1, (Rule){.lost = lost});
}
static int heal(Order *order) {
  (void)order;
  clearRules();
  releaseMessages();
  return DONE;
}

static int traffic(Order *order) {
  int length = 0;
  for (int i = 0; i < machineCount; i++) {
    for (int k = 0; k < machineCount; k++) {
      const Link *link = linkBetween(&machines[i], &machines[k]);
      if (link->carried == 0) continue;
      length +=
          snprintf(order->answer + length, (size_t)(order->size - length), "%s %s %llu %llu %llu\n", machines[i].name,
                   machines[k].name, (unsigned long long)(link->firstUse / MILLISECONDS),
                   (unsigned long long)(link->lastUse / MILLISECONDS), (unsigned long long)(now() / MILLISECONDS));
      if (length >= order->size) return WRONG;
    }
  }
  return length;
}

static int freezeOrThaw(const Order *order, bool isFrozen) {
  Machine *machine;
  for (int i = 0; i < order->count; i++) {
    if (!readMachine(order->words[i], &machine) || isLab(machine)) return WRONG;
    setFrozen(machine, isFrozen);
    expectMoment(now()); // of its timers
  }
  return order->count > 0 ? DONE : WRONG;
}
static int freeze(Order *order) {
  return freezeOrThaw(order, true);
}
static int thaw(Order *order) {
  return freezeOrThaw(order, false);
}

static int killPrograms(Order *order) {
  Machine *machine;
  if (order->count != 1 || !readMachine(order->words[0], &machine) || isLab(machine)) return WRONG;
  forgetTriggers(machine);
  killMachine(machine);
  return DONE;
}

/** The numbers of its living processes, a line each. */
static int listProcesses(Order *order) {
  Machine *machine;
  int length = 0;
  if (order->count != 1 || !readMachine(order->words[0], &machine)) return WRONG;
  for (int i = 0; i < processCount; i++) {
    if (!processes[i]->isAlive || processes[i]->machine != machine) continue;
    length += snprintf(order->answer + length, (size_t)(order->size - length), "%d\n", processes[i]->pid);
    if (length >= order->size) return WRONG;
  }
  return length;
}

/** `clock N` tells by how many milliseconds its wall clock is ahead, `clock N MS` lets it jump. */
static int clockOrder(Order *order) {
  Machine *machine;
  double jump = 0;
  if (!readMachine(order->words[0], &machine) || order->count > 2) return WRONG;
  if (order->count == 2 && !readNumber(order->words[1], &jump)) return WRONG;
  shiftWallClock(machine->clock, (int64_t)(jump * MILLISECONDS));
  const int64_t ahead = (int64_t)(readClock(machine->clock, 0) - now() - WALL_START);
  return order->count == 2 ? DONE
                           : snprintf(order->answer, (size_t)order->size, "%.6f\n", (double)ahead / MILLISECONDS);
}

static int setClockRate(const Order *order, bool isWall) {
  Machine *machine;
  double factor;
  if (order->count != 2 || !readMachine(order->words[0], &machine)) return WRONG;
  if (!readNumber(order->words[1], &factor) || factor < 0.001 || factor > 1000) return WRONG;
  setRate(isWall ? &machine->clock->wall : &machine->clock->steady, factor);
  return DONE;
}
static int rate(Order *order) {
  return setClockRate(order, true);
}
static int monotonicRate(Order *order) {
  return setClockRate(order, false);
}

static int prepareDisks(Order *order) {
  Machine *machine;
  for (int i = 0; i < order->count; i++) {
    if (!readMachine(order->words[i], &machine) || isLab(machine)) return WRONG;
    prepareDisk(machine);
  }
  return order->count > 0 ? DONE : WRONG;
}

/** Other machines get no answer from it while it is off, and its programs have no time to end their connections. */
static int power(Order *order) {
  Machine *machine;
  if (order->count != 2 || !readMachine(order->words[0], &machine) || machine->disk == NULL) return WRONG;
  if (strcmp(order->words[1], "off") == 0) {
    machine->isOff = true;
    forgetTriggers(machine);
    killMachine(machine);
    loseUnsynced(machine);
    renewMounts(&machine->mounts);
    return DONE;
  }
  if (strcmp(order->words[1], "on") != 0) return WRONG;
  machine->isOff = false;
  releaseMessages();
  return DONE;
}

static int seed(Order *order) {
  return snprintf(order->answer, (size_t)order->size, "%llu\n", (unsigned long long)draw(&randomState));
}

static const struct {
  const char *name;
  int (*carryOut)(Order *);
} orders[] = {
    {"machines", addMachines},
    {"drop", drop},
    {"reset", reset},
    {"delay", delay},
    {"limit", limit},
    {"loss", loss},
    {"pass", pass},
    {"heal", heal},
    {"traffic", traffic},
    {"freeze", freeze},
    {"thaw", thaw},
    {"kill", killPrograms},
    {"processes", listProcesses},
    {"clock", clockOrder},
    {"rate", rate},
    {"monotonic-rate", monotonicRate},
    {"disk", prepareDisks},
    {"power", power},
    {"seed", seed},
};

/** `at N EVENT COUNT: ORDER`. */
static int addTriggerOrder(const char *text) {
  char name[64], event[16];
  unsigned count;
  int start = 0;
  Machine *machine;
  if (sscanf(text, "%63s %15s %u: %n", name, event, &count, &start) != 3 || start == 0) return WRONG;
  if (!readMachine(name, &machine) || text[start] == 0) return WRONG;
  return addTrigger(machine, event, count, text + start) ? DONE : WRONG;
}

int carryOutOrder(const char *text, char *answer, int size) {
  char copy[65536];
  Order order = {.answer = answer, .size = size};
  note("order %s", text);
  if (strncmp(text, "at ", 3) == 0) return addTriggerOrder(text + 3);
  snprintf(copy, sizeof copy, "%s", text);
  const char *name = strtok(copy, " ");
  for (char *word; (word = strtok(NULL, " ")) != NULL; order.words[order.count++] = word)
    if (order.count == MOST_WORDS) return WRONG;
  if (name == NULL) return WRONG;
  if (strcmp(name, "kill-at-reply") == 0 && order.count == 1) {
    char kill[64];
    Machine *machine;
    snprintf(kill, sizeof kill, "kill %s", order.words[0]);
    return readMachine(order.words[0], &machine) && addTrigger(machine, "replies", 1, kill) ? DONE : WRONG;
  }
  for (size_t i = 0; i < sizeof orders / sizeof *orders; i++)
    if (strcmp(name, orders[i].name) == 0) return orders[i].carryOut(&order);
  return WRONG;
}
