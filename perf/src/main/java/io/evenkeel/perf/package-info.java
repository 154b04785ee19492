/** JMH benchmarks of single components; each class comment explains what it measures. */
@NullMarked
package io.evenkeel.perf;

import org.jspecify.annotations.NullMarked;
