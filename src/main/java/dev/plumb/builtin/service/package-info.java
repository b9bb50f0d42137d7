/**
 * Units of systemd: module {@code service}. Read {@link dev.plumb.builtin.service.ServiceModule}
 * first. May import {@code module} and below, no other module.
 */
@NullMarked
package dev.plumb.builtin.service;

import org.jspecify.annotations.NullMarked;
