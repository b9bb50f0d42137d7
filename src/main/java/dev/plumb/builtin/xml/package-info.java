/**
 * Elements, attributes and texts of XML files. Read {@link dev.plumb.builtin.xml.XmlModule} first.
 */
@NullMarked
package dev.plumb.builtin.xml;

import org.jspecify.annotations.NullMarked;
