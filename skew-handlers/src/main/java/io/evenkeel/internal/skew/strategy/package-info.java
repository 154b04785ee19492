/** Hot key strategies that a program requests explicitly: plan rewrites that preserve the result rows. */
@NullMarked
package io.evenkeel.internal.skew.strategy;

import org.jspecify.annotations.NullMarked;
