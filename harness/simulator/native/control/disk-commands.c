// Commands for a machine's disk and power supply.

#include <stdio.h>
#include <string.h>

#include "blocking/exits.h"
#include "cluster/triggers.h"
#include "control/command.h"
#include "disk/disk-faults.h"
#include "disk/disk.h"
#include "disk/opened-files.h"
#include "network/tcp.h"
#include "sandbox/mounts.h"
#include "support/posix.h"
#include "support/text.h"
#include "syscalls/slow-activity.h"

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

/** Makes the machine's next power loss discard every unsynced change. */
static int loseAll(Command *command) {
  Machine *machine;
  if (command->count != 1 || !readMachine(command->words[0], &machine) || machine->disk == NULL) return INVALID;
  machine->disk->losesAll = true;
  return DONE;
}

/** Reports what the machine lost in its last power loss. */
static int losses(Command *command) {
  Machine *machine;
  if (command->count != 1 || !readMachine(command->words[0], &machine) || machine->disk == NULL) return INVALID;
  const char *lines = machine->disk->losses;
  return snprintf(command->answer, (size_t)command->size, "%s", lines == NULL ? "" : lines);
}

static int diskFault(Command *command) {
  Machine *machine;
  u64 amount;
  if (!readNodeFault(command, &machine, &amount) || machine->disk == NULL) return INVALID;
  return setDiskFault(machine->disk, command->words[1], amount) ? DONE : INVALID;
}

/** `log NODE PATH` names the file with the node's output. */
static int setLog(Command *command) {
  Machine *machine;
  if (command->count != 2 || !readMachine(command->words[0], &machine) || machine->disk == NULL) return INVALID;
  machine->disk->faults.logPath = strdup(command->words[1]);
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

const CommandType diskCommands[] = {
    {"disk", prepareDisks},
    {"power", power},
    {"lose-all", loseAll},
    {"losses", losses},
    {"disk-fault", diskFault},
    {"log", setLog},
    {"spared", spared},
    {"counters", counters},
    {NULL, NULL},
};
