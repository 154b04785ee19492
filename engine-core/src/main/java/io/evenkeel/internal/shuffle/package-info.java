/** The shuffle, which moves rows between stages: the writers' service interface and their results. */
@NullMarked
package io.evenkeel.internal.shuffle;

import org.jspecify.annotations.NullMarked;
