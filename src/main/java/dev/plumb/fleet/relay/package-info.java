/**
 * Connections to hosts that a worker keeps for a submitter. {@link
 * dev.plumb.fleet.relay.RelayedConnection} is the submitter's end, {@link
 * dev.plumb.fleet.relay.RelayServer} the worker's. The package needs only requests and replies,
 * which may be lost, repeated or forged (docs/adr/0152-relayed-runs.md).
 */
@NullMarked
package dev.plumb.fleet.relay;

import org.jspecify.annotations.NullMarked;
