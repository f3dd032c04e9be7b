#include "network/dns.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

// The message format is in RFC 1035, section 4.1.
enum { HEADER_SIZE = 12, TYPE_AND_CLASS_SIZE = 4, MAX_LABEL = 63, MAX_NAME = 255 };
enum { IS_REPLY = 0x80, OPCODE = 0x78, RECURSION_DESIRED = 0x01, RECURSION_AVAILABLE = 0x80, NO_SUCH_NAME = 3 };
enum { TYPE_A = 1, TYPE_PTR = 12, CLASS_INTERNET = 1, NAME_POINTER = 0xc0, TTL_SECONDS = 600 };

bool isDnsServer(SocketAddress address) {
  return address.address == inet_addr("127.0.0.11") && address.port == 53;
}

/** Returns the offset of the question's end, or 0 if it is malformed. */
static size_t readQuestion(const unsigned char *query, size_t size, char name[MAX_NAME], int *type) {
  size_t at = HEADER_SIZE, length = 0;
  while (at < size && query[at] != 0) {
    const size_t label = query[at++];
    if (label > MAX_LABEL || at + label > size || at + label - HEADER_SIZE >= MAX_NAME) return 0;
    if (length > 0) name[length++] = '.';
    memcpy(name + length, query + at, label);
    length += label;
    at += label;
  }
  name[length] = 0;
  if (++at + TYPE_AND_CLASS_SIZE > size) return 0;
  *type = query[at] << 8 | query[at + 1];
  return at + TYPE_AND_CLASS_SIZE;
}

static bool isAmong(const char *names, const char *name) {
  for (const char *alias = names; alias != NULL && *alias == ' ';) {
    const size_t length = strcspn(++alias, " ");
    if (length == strlen(name) && strncasecmp(alias, name, length) == 0) return true;
    alias += length;
  }
  return false;
}

static bool hasName(const Machine *machine, const char *name) {
  if (machine->isNameTaken) return false;
  return strcasecmp(machine->name, name) == 0 || strcasecmp(machine->hostname, name) == 0 || isAmong(machine->aliases, name);
}

static size_t writeRecord(int type, const void *data, size_t size, unsigned char *to) {
  const unsigned char start[] = {
      NAME_POINTER, HEADER_SIZE, 0, type, 0, CLASS_INTERNET, 0, 0, TTL_SECONDS >> 8, TTL_SECONDS & 0xff, 0, size,
  };
  memcpy(to, start, sizeof start);
  memcpy(to + sizeof start, data, size);
  return sizeof start + size;
}

static bool hasReverseName(const Machine *machine, const char *name) {
  char own[32];
  const unsigned char *bytes = (const void *)&machine->address;
  snprintf(own, sizeof own, "%d.%d.%d.%d.in-addr.arpa", bytes[3], bytes[2], bytes[1], bytes[0]);
  return strcasecmp(own, name) == 0;
}

static size_t writeNameRecord(const Machine *machine, unsigned char *to) {
  unsigned char labels[sizeof machine->hostname + 2];
  size_t size = 0;
  for (const char *label = machine->hostname; *label != 0; label += *label == '.') {
    const size_t length = strcspn(label, ".");
    labels[size++] = (unsigned char)length;
    memcpy(labels + size, label, length);
    size += length;
    label += length;
  }
  labels[size++] = 0;
  return writeRecord(TYPE_PTR, labels, size, to);
}

/** Docker shuffles the addresses of a service's replicas. */
static void shuffle(const Machine **found, int count, Stream *stream) {
  for (int i = count - 1; i > 0; i--) {
    const u64 other = drawFrom(stream) % (u64)(i + 1);
    const Machine *moved = found[other];
    found[other] = found[i];
    found[i] = moved;
  }
}

size_t answerDnsQuery(Machine *from, const unsigned char *query, size_t size, unsigned char reply[MAX_DNS_REPLY]) {
  char name[MAX_NAME];
  const Machine *found[MAX_MACHINES];
  int type = 0, count = 0;
  size_t end = readQuestion(query, size, name, &type);
  if (end == 0 || (query[2] & (IS_REPLY | OPCODE)) != 0) return 0;
  memcpy(reply, query, end);
  for (const Machine *machine = machines; machine < machines + machineCount; machine++)
    if (!machine->isUnlisted && !isAmong(from->hiddenNames[machine->number], name) &&
        (type == TYPE_PTR ? hasReverseName : hasName)(machine, name))
      found[count++] = machine;
  const unsigned char error = count == 0 ? NO_SUCH_NAME : 0, answers = type == TYPE_A || type == TYPE_PTR ? count : 0;
  if (from->usesDns) shuffle(found, answers, &from->entropy);
  for (int i = 0; i < answers; i++)
    end += type == TYPE_PTR ? writeNameRecord(found[i], reply + end)
                            : writeRecord(TYPE_A, &found[i]->address, sizeof found[i]->address, reply + end);
  const unsigned char header[HEADER_SIZE] = {
      query[0], query[1], IS_REPLY | (query[2] & RECURSION_DESIRED), RECURSION_AVAILABLE | error, 0, 1, 0, answers,
  };
  memcpy(reply, header, sizeof header);
  return end;
}
