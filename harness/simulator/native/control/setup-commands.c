// Commands that set up a run and its machines.

#include <stdio.h>
#include <string.h>

#include "control/command.h"
#include "control/serving.h"
#include "sandbox/image-mounts.h"
#include "support/per-run.h"
#include "support/text.h"
#include "syscalls/pids.h"
#include "syscalls/system-files.h"

static int addMachines(Command *command) {
  int length = 0;
  for (int i = 0; i < command->count; i++) {
    const Machine *machine = machineNamed(command->words[i]);
    length += snprintf(command->answer + length, (size_t)(command->size - length), "%s %s\n", machine->name,
                       addressText(machine));
  }
  return length;
}

/** `cpus N`: how many CPUs the programs see that start from now on. */
static int setCpus(Command *command) {
  double count;
  if (!readNumber(command->words[0], &count) || count < 1 || count > 64) return INVALID;
  cpuCount = (int)count;
  return DONE;
}

static int spawn(Command *command) {
  (void)command;
  expectNodeProcess();
  return DONE;
}

/** `image IMAGE LAYER ro|rw`; see `createImageMounts`. */
static int mountImage(Command *command) {
  if (command->count != 3) return INVALID;
  createImageMounts(command->words[0], command->words[1], strcmp(command->words[2], "ro") == 0);
  return DONE;
}

/** The words from the third on, each preceded by a space. */
static char *copyNames(Command *command) {
  Text names = {command->answer, command->size, 0};
  for (int i = 2; i < command->count; i++) appendText(&names, " %s", command->words[i]);
  return strndup(names.to, (size_t)names.length);
}

/** `hostname NODE HOSTNAME ALIAS…`. All of them resolve to the node. */
static int setHostname(Command *command) {
  Machine *machine;
  if (command->count < 2 || !readMachine(command->words[0], &machine)) return INVALID;
  snprintf(machine->hostname, sizeof machine->hostname, "%s", command->words[1]);
  // A Compose service may be named `controller`.
  for (int i = 1; i < command->count; i++) machines[0].isNameTaken |= strcmp(command->words[i], machines[0].name) == 0;
  machine->aliases = copyNames(command);
  return DONE;
}

/** `hide-names NODE OTHER NAME…`. For the node, the DNS server does not resolve these names to the other one. */
static int hideNames(Command *command) {
  Machine *machine, *other;
  if (command->count < 2 || !readMachine(command->words[0], &machine) || !readMachine(command->words[1], &other))
    return INVALID;
  machine->hiddenNames[other->number] = copyNames(command);
  return DONE;
}

/** `extra-host NODE ADDRESS NAME` adds a line to the node's /etc/hosts. */
static int addExtraHost(Command *command) {
  Machine *machine;
  if (command->count != 3 || !readMachine(command->words[0], &machine)) return INVALID;
  Text lines = {command->answer, command->size, 0};
  appendText(&lines, "%s%s %s\n", machine->extraHosts == NULL ? "" : machine->extraHosts, command->words[1],
             command->words[2]);
  machine->extraHosts = strndup(lines.to, (size_t)lines.length);
  return DONE;
}

/** `use-dns NODE`. Resolvers such as Go's cache /etc/hosts, so names that come and go cannot be there. */
static int useDns(Command *command) {
  Machine *machine;
  if (command->count != 1 || !readMachine(command->words[0], &machine)) return INVALID;
  machine->usesDns = true;
  return DONE;
}

/** `names NODE on|off`: whether the DNS server knows the node. */
static int setListed(Command *command) {
  Machine *machine;
  if (command->count != 2 || !readMachine(command->words[0], &machine)) return INVALID;
  const bool isOff = strcmp(command->words[1], "off") == 0;
  if (!isOff && strcmp(command->words[1], "on") != 0) return INVALID;
  machine->isUnlisted = isOff;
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

const CommandType setupCommands[] = {
    {"machines", addMachines},
    {"cpus", setCpus},
    {"spawn", spawn},
    {"image", mountImage},
    {"hostname", setHostname},
    {"hide-names", hideNames},
    {"extra-host", addExtraHost},
    {"use-dns", useDns},
    {"names", setListed},
    {"random", drawNumber},
    {"reseed", reseed},
    {"start-run", startRun},
    {"finish-run", finishRun},
    {NULL, NULL},
};
