/**
 * Units of systemd: module {@code service}. Read {@link dev.plumb.builtin.service.ServiceModule}
 * first.
 */
@NullMarked
package dev.plumb.builtin.service;

import org.jspecify.annotations.NullMarked;
