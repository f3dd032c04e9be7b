// Commands that change or report the links between machines.

#include <stdio.h>
#include <string.h>

#include "control/command.h"
#include "network/addresses.h"
#include "network/tap.h"
#include "network/tcp.h"

/** Parses `A>B`. */
static bool readLink(char *word, Machine **from, Machine **to) {
  char *separator = strchr(word, '>');
  if (separator == NULL) return false;
  *separator = 0;
  return readMachine(word, from) && readMachine(separator + 1, to);
}

/** Applies the rule to the links listed as `A>B C>D`, starting at word `first`. */
static int setRules(const Command *command, int first, Rule rule) {
  if (command->count <= first) return INVALID;
  for (int i = first; i < command->count; i++) {
    Machine *a, *b;
    if (!readLink(command->words[i], &a, &b)) return INVALID;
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

/** `tap BYTES`; see `setTapLimit`. */
static int tap(Command *command) {
  double maxBytes;
  if (command->count != 1 || !readNumber(command->words[0], &maxBytes) || maxBytes < 0) return INVALID;
  setTapLimit((size_t)maxBytes);
  return DONE;
}

/** `tap-listener PID`; see `setTapListener`. */
static int tapListener(Command *command) {
  double pid;
  if (command->count != 1 || !readNumber(command->words[0], &pid)) return INVALID;
  Process *listener = processOf((pid_t)pid);
  if (listener == NULL || !isControllerMachine(listener->machine)) return INVALID;
  setTapListener(listener);
  return DONE;
}

/** The current time, followed by the next part of the tap's records. */
static int tapped(Command *command) {
  const u64 time = now();
  memcpy(command->answer, &time, sizeof time);
  return (int)sizeof time + fetchTapped(command->answer + sizeof time, command->size - (int)sizeof time);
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

/** `listeners NODE [loopback]`. */
static int listeners(Command *command) {
  Machine *machine;
  const bool onLoopback = command->count == 2 && strcmp(command->words[1], "loopback") == 0;
  if (command->count != 1 + onLoopback || !readMachine(command->words[0], &machine)) return INVALID;
  Text ports = {command->answer, command->size, 0};
  listListeningPorts(machine->number, onLoopback, &ports);
  return ports.length;
}

/** `localhost NODE PORT`. */
static int localhost(Command *command) {
  Machine *machine;
  double port;
  if (command->count != 2 || !readMachine(command->words[0], &machine) || !readNumber(command->words[1], &port)) return INVALID;
  shareLocalhostPort(machine, (int)port);
  return DONE;
}

const CommandType networkCommands[] = {
    {"drop", drop},
    {"reset", reset},
    {"pass", pass},
    {"delay", delay},
    {"limit", limit},
    {"loss", loss},
    {"heal", heal},
    {"tap", tap},
    {"tap-listener", tapListener},
    {"tapped", tapped},
    {"traffic", traffic},
    {"listeners", listeners},
    {"localhost", localhost},
    {NULL, NULL},
};
