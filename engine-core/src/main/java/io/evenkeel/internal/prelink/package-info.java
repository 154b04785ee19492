/** The build step that replaces {@code invokedynamic} in the engine's jars with ordinary code. No job calls it. */
@NullMarked
package io.evenkeel.internal.prelink;

import org.jspecify.annotations.NullMarked;
