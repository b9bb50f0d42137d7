/**
 * Logins of docker at registries. Read {@link dev.plumb.builtin.docker.registry.DockerLoginModule}
 * first.
 */
@NullMarked
package dev.plumb.builtin.docker.registry;

import org.jspecify.annotations.NullMarked;
