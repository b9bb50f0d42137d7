package dev.plumb.builtin.file;

import dev.plumb.module.Arg;
import dev.plumb.value.Value;
import java.util.Optional;

/** The options of Jinja2 for one template. Rendering reads them from the task. */
record JinjaOptions(
    @Arg(
            doc = "For Jinja2: whether the line break after a tag is removed. Default: true.",
            example = "false")
        Optional<Value> trimBlocks,
    @Arg(
            doc = "For Jinja2: whether the indentation of a tag is removed. Default: false.",
            example = "true")
        Optional<Value> lstripBlocks,
    @Arg(doc = "For Jinja2: what begins an expression.", example = "'[['")
        Optional<Value> variableStartString,
    @Arg(doc = "For Jinja2: what ends an expression.", example = "']]'")
        Optional<Value> variableEndString,
    @Arg(doc = "For Jinja2: what begins a tag.", example = "'[%'") Optional<Value> blockStartString,
    @Arg(doc = "For Jinja2: what ends a tag.", example = "'%]'") Optional<Value> blockEndString,
    @Arg(doc = "For Jinja2: what begins a comment.", example = "'[#'")
        Optional<Value> commentStartString,
    @Arg(doc = "For Jinja2: what ends a comment.", example = "'#]'")
        Optional<Value> commentEndString) {}
