/** The skew report: reads event logs, judges their stages and recommends code changes. */
@NullMarked
package io.evenkeel.internal.skew.diagnosis;

import org.jspecify.annotations.NullMarked;
