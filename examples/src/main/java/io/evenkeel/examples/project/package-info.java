/** Creates projects for user programs. */
@NullMarked
package io.evenkeel.examples.project;

import org.jspecify.annotations.NullMarked;
