/** Generators of random plans, shared by the tests of all runners. */
@NullMarked
package io.evenkeel.internal.scheduler.fuzz;

import org.jspecify.annotations.NullMarked;
