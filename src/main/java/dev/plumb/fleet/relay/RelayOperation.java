package dev.plumb.fleet.relay;

/** What a submitter can request of a connection, and of its processes. */
enum RelayOperation {
  /** Sets the host; the first request of a channel. */
  CONFIGURE,
  PING,
  DISCONNECT,
  START,
  WRITE,
  CLOSE_INPUT,
  READ,
  READ_ERRORS,
  CLOSE_PROCESS
}
