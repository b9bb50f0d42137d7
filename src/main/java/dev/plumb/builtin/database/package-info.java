/** Databases and users of PostgreSQL and MySQL, through their own clients. */
@NullMarked
package dev.plumb.builtin.database;

import org.jspecify.annotations.NullMarked;
