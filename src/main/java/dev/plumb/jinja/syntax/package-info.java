/**
 * The grammar of Jinja2: {@link dev.plumb.jinja.syntax.TemplateParser} reads templates, {@link
 * dev.plumb.jinja.syntax.ExpressionParser} expressions.
 */
@NullMarked
package dev.plumb.jinja.syntax;

import org.jspecify.annotations.NullMarked;
