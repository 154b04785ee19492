/** Identifiers that are internal to the engine. */
@NullMarked
package io.evenkeel.internal.id;

import org.jspecify.annotations.NullMarked;
