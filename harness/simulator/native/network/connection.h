// A TCP connection's state. Each process has a Unix socket whose other end, the proxy, belongs to the simulator. Bytes
// travel between the two proxies as messages.
#ifndef NETWORK_CONNECTION_H
#define NETWORK_CONNECTION_H

#include "network/fates.h"
#include "network/links.h"
#include "network/socket.h"

enum { CLIENT, SERVER, SIDES };

typedef enum { SYN, SYN_ACK, REFUSAL, BYTES, FIN, RESET } MessageKind;

typedef struct Message {
  Fate fate;
  MessageKind kind;
  struct End *receiver;
  size_t size, delivered;
  bool hasArrived, wasHeld;
  struct Message *later;    // the next one for this receiver
  struct Message *nextHeld; // the next message held at a cut link
  char bytes[];
} Message;

typedef struct End {
  struct Connection *connection;
  struct End *peer;
  Machine *machine;
  SocketAddress address;
  Socket *socket; // NULL until it is accepted
  int descriptor; // its descriptor in the process
  int proxy;      // -1: closed
  uint32_t watchedEvents;

  Message *first, *last; // sent to this end and not delivered yet, in order
  size_t queued;         // their bytes
  bool awaitsRetry;
  bool isFull; // the process has to read before more is delivered
  bool hasGap; // a message will never arrive
  bool hasResetArrived;
  bool hasUnansweredData; // it has received bytes since it last sent any

  bool isSending; // the proxy is read
  bool hasReceivedFin, hasSentReset;
  bool isGone;       // its machine has forgotten the connection, and answers with a reset
  bool hasLostPower; // and has not rebooted yet

  u64 lastHeardAt, lastAckedAt;
  u64 ackLostSince; // its bytes arrive, but the link back is cut; 0: no
  u64 stalledSince; // the peer's window is closed; 0: no
  int unansweredProbes;
  u64 nextProbeAt, timerAt;
} End;

typedef struct Connection {
  int number;
  End ends[SIDES];
  u64 startedAt;
  bool isOpen;            // the client has received the SYN-ACK
  bool isConnectReported; // a call of `connect` has returned the outcome
  ssize_t filling;        // bytes that keep the client's socket from looking connected
} Connection;

// tcp.c
Connection *addConnection(Machine *client, Machine *server);
/** NULL: there is none. */
Connection *connectionNumbered(int number);
void sendControl(End *receiver, MessageKind kind);
void sendControlAt(u64 arrival, End *receiver, MessageKind kind);
void sendReset(End *sender);
void startSending(End *end);
/** Ends the connection for this end, whose process gets the error. Nothing is sent. */
void abortEnd(End *end, int error);
void closeProxy(End *end);
/**
 * Duplicates the process's socket; the caller closes it. Returns -1 if no process has it at its original descriptor.
 */
int borrowSocket(const End *end);
/** Sizes the buffers of an end. `borrowed`: the process's socket, or -1. */
void sizeBuffers(const End *end, int borrowed);

// tcp-handshake.c
void receiveSyn(Connection *connection);
void receiveSynAck(Connection *connection);

// tcp-timeouts.c
/** Aborts the end if a timeout has passed, sends a keep-alive probe if one is due, and plans the next check. */
void checkTimeouts(End *end);
/** A cheaper form of `checkTimeouts`, for data that has just started waiting for an acknowledgment. */
void expectAck(End *end, bool isLost);

#endif
