/** Initializes libraries on an idle core. */
@NullMarked
package io.evenkeel.internal.preload;

import org.jspecify.annotations.NullMarked;
