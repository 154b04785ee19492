/** The plan of each stage of an application: its operators, and what determined the number of its tasks. */
@NullMarked
package io.evenkeel.internal.skew.diagnosis.plan;

import org.jspecify.annotations.NullMarked;
