/** The driver's event loop, which carries out the scheduler's decisions on local or remote executors. */
@NullMarked
package io.evenkeel.internal.scheduler.driver;

import org.jspecify.annotations.NullMarked;
