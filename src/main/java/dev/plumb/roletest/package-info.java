/**
 * {@code plumb test}: runs a role several times, causes drift, and judges the results. Read {@link
 * dev.plumb.roletest.RoleTest} first.
 */
@NullMarked
package dev.plumb.roletest;

import org.jspecify.annotations.NullMarked;
