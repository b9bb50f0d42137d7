/**
 * Modules that a YAML file declares instead of Java code: arguments, read-only probes, properties
 * and the steps that move them. Start with {@link dev.plumb.yamlmodule.ModuleFile}, which reads a
 * file; {@link dev.plumb.yamlmodule.DeclaredModule} runs it like any other module.
 */
@NullMarked
package dev.plumb.yamlmodule;

import org.jspecify.annotations.NullMarked;
