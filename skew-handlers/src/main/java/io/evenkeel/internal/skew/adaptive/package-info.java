/**
 * Adaptive rules that balance a stage's tasks once its inputs are complete: they coalesce small partitions and split
 * large ones.
 */
@NullMarked
package io.evenkeel.internal.skew.adaptive;

import org.jspecify.annotations.NullMarked;
