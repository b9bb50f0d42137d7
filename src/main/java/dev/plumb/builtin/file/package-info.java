/**
 * Keeps files: {@code file}, {@code copy}, {@code template}, {@code lineinfile}, {@code get_url}
 * and {@code stat}.
 *
 * <p>Read {@link dev.plumb.host.files.FileEntry} first: the kinds of entry at a path, and the one
 * probe for them. Then {@link dev.plumb.host.files.Permissions} (mode, owner, group), {@link
 * dev.plumb.builtin.file.FileModule}, and {@link dev.plumb.host.files.FilePlacement}, how a file
 * gets its content, which the other modules share.
 */
@NullMarked
package dev.plumb.builtin.file;

import org.jspecify.annotations.NullMarked;
