/** Keeps a run from locking plumb out of a host (docs/adr/0048-login-guard.md). */
@NullMarked
package dev.plumb.protect.login;

import org.jspecify.annotations.NullMarked;
