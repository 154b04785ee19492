/** Jobs divided into stages at each shuffle boundary: values, and pure functions that build them from a plan. */
@NullMarked
package io.evenkeel.internal.scheduler.dag;

import org.jspecify.annotations.NullMarked;
