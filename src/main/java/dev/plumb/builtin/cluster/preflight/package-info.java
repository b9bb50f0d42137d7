/**
 * Module {@code preflight}, which checks hosts before a cluster is deployed on them. Read {@code
 * PreflightChecks} first.
 */
@NullMarked
package dev.plumb.builtin.cluster.preflight;

import org.jspecify.annotations.NullMarked;
