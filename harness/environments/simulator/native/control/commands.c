#include "control/commands.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "blocking/exits.h"
#include "blocking/pauses.h"
#include "blocking/waits.h"
#include "cluster/trace.h"
#include "cluster/triggers.h"
#include "control/serving.h"
#include "coverage/breakpoints.h"
#include "coverage/rare-code.h"
#include "disk/disk-faults.h"
#include "disk/disk.h"
#include "disk/opened-files.h"
#include "network/tcp.h"
#include "sandbox/image-mounts.h"
#include "sandbox/mounts.h"
#include "support/per-run.h"
#include "support/posix.h"
#include "support/text.h"
#include "syscalls/pids.h"
#include "syscalls/slow-activity.h"
#include "syscalls/system-files.h"
#include "syscalls/timers.h"

enum { MAX_WORDS = MAX_MACHINES * MAX_MACHINES + 8, INVALID = -1, DONE = 0 };

typedef struct {
  char *words[MAX_WORDS + 1]; // without the name of the command
  int count;
  char *answer;
  int size;
} Command;

/** Parses the whole word as a number. */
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

static int addMachines(Command *command) {
  int length = 0;
  for (int i = 0; i < command->count; i++) {
    const Machine *machine = machineNamed(command->words[i]);
    length += snprintf(command->answer + length, (size_t)(command->size - length), "%s %s\n", machine->name,
                       addressText(machine));
  }
  return length;
}

/** Applies the rule to the links listed as `A>B C>D`, starting at word `first`. */
static int setRules(const Command *command, int first, Rule rule) {
  if (command->count <= first) return INVALID;
  for (int i = first; i < command->count; i++) {
    char *to = strchr(command->words[i], '>');
    Machine *a, *b;
    if (to == NULL) return INVALID;
    *to++ = 0;
    if (!readMachine(command->words[i], &a) || !readMachine(to, &b)) return INVALID;
    linkBetween(a, b)->rule = rule;
    if (rule.resets) resetConnections(a, b);
  }
  releaseMessages();
  return DONE;
}

static int drop(Command *command) {
  return setRules(command, 0, (Rule){.drops = true});
}
static int reset(Command *command) {
  return setRules(command, 0, (Rule){.resets = true});
}
static int pass(Command *command) {
  return setRules(command, 0, (Rule){0});
}
static int delay(Command *command) {
  double delay, jitter;
  if (command->count < 3 || !readNumber(command->words[0], &delay) || !readNumber(command->words[1], &jitter))
    return INVALID;
  if (delay < 0 || jitter < 0) return INVALID;
  return setRules(command, 2, (Rule){.delay = (u64)(delay * MILLISECONDS), .jitter = (u64)(jitter * MILLISECONDS)});
}
static int limit(Command *command) {
  double bytes;
  if (!readNumber(command->words[0], &bytes) || bytes < 1) return INVALID;
  return setRules(command, 1, (Rule){.bytesPerSecond = (u64)bytes});
}
static int loss(Command *command) {
  double lost;
  if (!readNumber(command->words[0], &lost) || lost < 0 || lost >= 1) return INVALID;
  return setRules(command, 1, (Rule){.lost = lost});
}
static int heal(Command *command) {
  (void)command;
  clearRules();
  releaseMessages();
  return DONE;
}

static int traffic(Command *command) {
  int length = 0;
  for (int i = 0; i < machineCount; i++) {
    for (int k = 0; k < machineCount; k++) {
      const Link *link = linkBetween(&machines[i], &machines[k]);
      if (link->carried == 0) continue;
      length +=
          snprintf(command->answer + length, (size_t)(command->size - length), "%s %s %llu %llu %llu\n",
                   machines[i].name, machines[k].name, (unsigned long long)(link->firstUse / MILLISECONDS),
                   (unsigned long long)(link->lastUse / MILLISECONDS), (unsigned long long)(now() / MILLISECONDS));
      if (length >= command->size) return INVALID;
    }
  }
  return length;
}

static int freezeOrThaw(const Command *command, bool isFrozen) {
  Machine *machine;
  for (int i = 0; i < command->count; i++) {
    if (!readMachine(command->words[i], &machine) || isControllerMachine(machine)) return INVALID;
    setFrozen(machine, isFrozen);
    expectMoment(now()); // its timers may be due
  }
  return command->count > 0 ? DONE : INVALID;
}
static int freeze(Command *command) {
  return freezeOrThaw(command, true);
}
static int thaw(Command *command) {
  return freezeOrThaw(command, false);
}

static int killPrograms(Command *command) {
  Machine *machine;
  if (command->count != 1 || !readMachine(command->words[0], &machine) || isControllerMachine(machine)) return INVALID;
  forgetTriggers(machine);
  killMachine(machine);
  return DONE;
}

/** Lists the PIDs of a machine's live processes, one per line. */
static int listProcesses(Command *command) {
  Machine *machine;
  int length = 0;
  if (command->count != 1 || !readMachine(command->words[0], &machine)) return INVALID;
  for (int i = 0; i < processCount; i++) {
    if (!processes[i]->isAlive || processes[i]->machine != machine) continue;
    length += snprintf(command->answer + length, (size_t)(command->size - length), "%d\n", processes[i]->pid);
    if (length >= command->size) return INVALID;
  }
  return length;
}

static void followClocks(const Machine *machine, const MachineClock *before) {
  rescheduleWaits(machine, before);
  rescheduleTimers(machine);
}

/** `clock N` returns the offset of N's wall clock in milliseconds. `clock N MS` makes it jump. */
static int clockCommand(Command *command) {
  Machine *machine;
  double jump = 0;
  if (!readMachine(command->words[0], &machine) || command->count > 2) return INVALID;
  if (command->count == 2 && !readNumber(command->words[1], &jump)) return INVALID;
  const MachineClock before = *machine->clock;
  shiftWallClock(machine->clock, (int64_t)(jump * MILLISECONDS));
  if (jump != 0) followClocks(machine, &before);
  const int64_t ahead = (int64_t)(readClock(machine->clock, CLOCK_REALTIME) - now() - WALL_START);
  return command->count == 2 ? DONE
                             : snprintf(command->answer, (size_t)command->size, "%.6f\n", (double)ahead / MILLISECONDS);
}

static int setClockRate(const Command *command, bool isWall) {
  Machine *machine;
  double factor;
  if (command->count != 2 || !readMachine(command->words[0], &machine)) return INVALID;
  if (!readNumber(command->words[1], &factor) || factor < 0.001 || factor > 1000) return INVALID;
  const MachineClock before = *machine->clock;
  setRate(isWall ? &machine->clock->wall : &machine->clock->monotonic, factor);
  followClocks(machine, &before);
  return DONE;
}
static int rate(Command *command) {
  return setClockRate(command, true);
}
static int monotonicRate(Command *command) {
  return setClockRate(command, false);
}

static int prepareDisks(Command *command) {
  Machine *machine;
  for (int i = 0; i < command->count; i++) {
    if (!readMachine(command->words[i], &machine) || isControllerMachine(machine)) return INVALID;
    prepareDisk(machine);
  }
  return command->count > 0 ? DONE : INVALID;
}

static void powerOff(Machine *machine) {
  if (machine->isOff) return;
  collectMessages(NODES); // what its processes have sent is on the wire
  forgetTriggers(machine);
  machine->isOff = true;
  silenceConnections(machine);
  killMachine(machine);
  loseUnsynced(machine->disk);
  renewMounts(&machine->mounts);
  closeDescriptor(&machine->ipc);
  machine->ipc = openIpcNamespace();
}

static void powerOn(Machine *machine) {
  if (!machine->isOff) return;
  bootMachine(machine);
  releaseMessages();
  resetAfterReboot(machine);
}

static int power(Command *command) {
  Machine *machine;
  if (command->count != 2 || !readMachine(command->words[0], &machine) || machine->disk == NULL) return INVALID;
  const bool isOff = strcmp(command->words[1], "off") == 0;
  if (!isOff && strcmp(command->words[1], "on") != 0) return INVALID;
  (isOff ? powerOff : powerOn)(machine);
  return DONE;
}

/** Reports what the machine lost in its last power loss. */
static int losses(Command *command) {
  Machine *machine;
  if (command->count != 1 || !readMachine(command->words[0], &machine) || machine->disk == NULL) return INVALID;
  const char *lines = machine->disk->losses;
  return snprintf(command->answer, (size_t)command->size, "%s", lines == NULL ? "" : lines);
}

/** Parses `NODE KIND AMOUNT`. */
static bool readNodeFault(const Command *command, Machine **machine, u64 *amount) {
  double number;
  if (command->count != 3 || !readMachine(command->words[0], machine) || isControllerMachine(*machine)) return false;
  if (!readNumber(command->words[2], &number) || number < 0 || number > 1e9) return false;
  *amount = (u64)number;
  return true;
}

static int diskFault(Command *command) {
  Machine *machine;
  u64 amount;
  if (!readNodeFault(command, &machine, &amount) || machine->disk == NULL) return INVALID;
  return setDiskFault(machine->disk, command->words[1], amount) ? DONE : INVALID;
}

static int slowActivity(Command *command) {
  Machine *machine;
  u64 ms;
  if (!readNodeFault(command, &machine, &ms)) return INVALID;
  const bool isRareCode = strcmp(command->words[1], "rare-code") == 0;
  if (isRareCode || ms == 0) delayRareCode(machine, ms * MILLISECONDS);
  if (isRareCode) watchRareFunctions();
  return isRareCode || setSlowActivity(machine, command->words[1], ms * MILLISECONDS) ? DONE : INVALID;
}

/** `catch COUNT NODE…`; see `catchRareCode`. */
static int catchCommand(Command *command) {
  double count;
  u64 machineSet = 0;
  Machine *machine;
  if (!readNumber(command->words[0], &count) || count < 0 || count > 1e9) return INVALID;
  for (int i = 1; i < command->count; i++) {
    if (!readMachine(command->words[i], &machine) || isControllerMachine(machine)) return INVALID;
    machineSet |= 1ull << machine->number;
  }
  catchRareCode(machineSet, (unsigned)count);
  if (count > 0) watchRareFunctions();
  return DONE;
}

static int watchCode(Command *command) {
  (void)command;
  watchRareFunctions();
  return DONE;
}

/** `holds [NODE]`; see `takeHolds`. */
static int holds(Command *command) {
  Machine *machine = NULL;
  if (command->count > 0 && !readMachine(command->words[0], &machine)) return INVALID;
  Text text = {command->answer, command->size, 0};
  takeHolds(machine, &text);
  return text.length;
}

/** `cpus N`: how many CPUs the programs see that start from now on. */
static int setCpus(Command *command) {
  double count;
  if (!readNumber(command->words[0], &count) || count < 1 || count > 64) return INVALID;
  cpuCount = (int)count;
  return DONE;
}

/** Reports, as JSON, how a machine has used its disk, and how many of its calls faults have affected. */
static int counters(Command *command) {
  Machine *machine;
  if (command->count != 1 || !readMachine(command->words[0], &machine)) return INVALID;
  const Disk disk = machine->disk == NULL ? (Disk){0} : *machine->disk;
  const struct {
    const char *name;
    u64 value;
  } members[] = {
      {"diskCalls", diskCallCount(machine)},
      {"slowSyncs", disk.faults.slowSyncs},
      {"failedCalls", disk.faults.failedCalls},
      {"delayedCalls", delayedCallCount(machine)},
      {"msSinceSync", (now() - disk.lastSyncAt) / MILLISECONDS},
      {"msSinceAllocation", (now() - disk.lastAllocationAt) / MILLISECONDS},
      {"logBytesAtFirstError", (u64)disk.faults.logSizeAtFirstError},
  };
  Text text = {command->answer, command->size, 0};
  for (size_t i = 0; i < sizeof members / sizeof *members; i++)
    appendText(&text, "%s\"%s\":%llu", i == 0 ? "{" : ",", members[i].name, (unsigned long long)members[i].value);
  appendText(&text, "}\n");
  return text.length;
}

/** `log NODE PATH` names the file with the node's output. */
static int setLog(Command *command) {
  Machine *machine;
  if (command->count != 2 || !readMachine(command->words[0], &machine) || machine->disk == NULL) return INVALID;
  machine->disk->faults.logPath = strdup(command->words[1]);
  return DONE;
}

static int drawNumber(Command *command) {
  static PER_RUN MomentCounter counter;
  Stream stream = streamOfMoment(COMMANDS, &counter);
  return snprintf(command->answer, (size_t)command->size, "%llu\n", (unsigned long long)drawFrom(&stream));
}

/** `reseed N`: all later random choices come from this seed. */
static int reseed(Command *command) {
  double seed;
  if (command->count != 1 || !readNumber(command->words[0], &seed) || seed < 0 || seed > 0x1p53) return INVALID;
  setSeed(~(u64)seed); // differs from a run that started with this seed
  return DONE;
}

static int startRun(Command *command) {
  return startServedRun(command->answer, command->size);
}

/** `finish-run EXIT-CODE`. */
static int finishRun(Command *command) {
  double exitCode;
  return readNumber(command->words[0], &exitCode) && finishServedRun((int)exitCode) ? DONE : INVALID;
}

static int spawn(Command *command) {
  (void)command;
  expectNodeProcess();
  return DONE;
}

/** `image IMAGE LAYER`; see `createImageMounts`. */
static int mountImage(Command *command) {
  if (command->count != 2) return INVALID;
  createImageMounts(command->words[0], command->words[1]);
  return DONE;
}

/** `hostname NODE HOSTNAME ALIAS…`. All of them resolve to the node. */
static int setHostname(Command *command) {
  Machine *machine;
  if (command->count < 2 || !readMachine(command->words[0], &machine)) return INVALID;
  snprintf(machine->hostname, sizeof machine->hostname, "%s", command->words[1]);
  Text aliases = {command->answer, command->size, 0};
  for (int i = 2; i < command->count; i++) appendText(&aliases, " %s", command->words[i]);
  machine->aliases = strndup(aliases.to, (size_t)aliases.length);
  return DONE;
}

/** `spared NODE MS` lists the files outside its disk that the node has changed in the last MS milliseconds. */
static int spared(Command *command) {
  Machine *machine;
  double ms;
  if (command->count != 2 || !readMachine(command->words[0], &machine) || machine->disk == NULL) return INVALID;
  if (!readNumber(command->words[1], &ms) || ms < 0) return INVALID;
  Text text = {command->answer, command->size, 0};
  listSparedFiles(machine->disk, ms * MILLISECONDS < (double)now() ? now() - (u64)(ms * MILLISECONDS) : 0, &text);
  return text.length;
}

static const struct {
  const char *name;
  int (*execute)(Command *);
} commands[] = {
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
    {"clock", clockCommand},
    {"rate", rate},
    {"monotonic-rate", monotonicRate},
    {"disk", prepareDisks},
    {"power", power},
    {"losses", losses},
    {"spared", spared},
    {"image", mountImage},
    {"hostname", setHostname},
    {"disk-fault", diskFault},
    {"slow", slowActivity},
    {"watch-code", watchCode},
    {"catch", catchCommand},
    {"holds", holds},
    {"cpus", setCpus},
    {"counters", counters},
    {"log", setLog},
    {"random", drawNumber},
    {"reseed", reseed},
    {"spawn", spawn},
    {"start-run", startRun},
    {"finish-run", finishRun},
};

/** Parses `at N EVENT COUNT: COMMAND`. */
static int addTriggerCommand(const char *text) {
  char name[64], event[32];
  unsigned count;
  int start = 0;
  Machine *machine;
  if (sscanf(text, "%63s %31s %u: %n", name, event, &count, &start) != 3 || start == 0) return INVALID;
  if (!readMachine(name, &machine) || text[start] == 0) return INVALID;
  return addTrigger(machine, event, count, executeCommand, text + start) ? DONE : INVALID;
}

/** Nodes cannot observe a command that only asks for something. */
static bool isQuery(const char *text) {
  static const char *const queries[] = {"traffic", "processes ", "losses ", "counters ", "random",
                                        "spared ", "log ", "holds", "start-run", "finish-run"};
  for (size_t i = 0; i < sizeof queries / sizeof *queries; i++)
    if (strncmp(text, queries[i], strlen(queries[i])) == 0) return true;
  return strncmp(text, "clock ", 6) == 0 && strchr(text + 6, ' ') == NULL;
}

int executeCommand(const char *text, char *answer, int size) {
  char copy[65536];
  Command command = {.answer = answer, .size = size};
  if (!isQuery(text)) trace("command %s", text);
  if (strncmp(text, "at ", 3) == 0) return addTriggerCommand(text + 3);
  snprintf(copy, sizeof copy, "%s", text);
  const char *name = strtok(copy, " ");
  for (char *word; (word = strtok(NULL, " ")) != NULL; command.words[command.count++] = word)
    if (command.count == MAX_WORDS) return INVALID;
  if (name == NULL) return INVALID;
  if (strcmp(name, "kill-at-reply") == 0 && command.count == 1) {
    char kill[64];
    Machine *machine;
    snprintf(kill, sizeof kill, "kill %s", command.words[0]);
    return readMachine(command.words[0], &machine) && addTrigger(machine, "replies", 1, executeCommand, kill) ? DONE : INVALID;
  }
  for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
    if (strcmp(name, commands[i].name) == 0) return commands[i].execute(&command);
  return INVALID;
}
