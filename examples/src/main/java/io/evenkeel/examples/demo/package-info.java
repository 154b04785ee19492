/** The subcommand {@code demo}: measures the effect of skew mitigation on a skewed join. */
@NullMarked
package io.evenkeel.examples.demo;

import org.jspecify.annotations.NullMarked;
