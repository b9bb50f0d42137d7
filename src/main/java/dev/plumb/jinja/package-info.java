/**
 * Evaluates Jinja2 as ansible-core does. Start at {@link dev.plumb.jinja.Interpreter}; it reaches
 * variables and files only through an {@link dev.plumb.jinja.InterpreterHost}.
 */
@NullMarked
package dev.plumb.jinja;

import org.jspecify.annotations.NullMarked;
