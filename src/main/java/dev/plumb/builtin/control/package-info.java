/**
 * Tasks that change no host: modules {@code assert}, {@code debug}, {@code set_fact} and the like,
 * and those that control the run itself.
 */
@NullMarked
package dev.plumb.builtin.control;

import org.jspecify.annotations.NullMarked;
