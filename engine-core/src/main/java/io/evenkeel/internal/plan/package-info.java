/** The logical plan of a job: nodes with their functions, determinism and call sites, which a runner folds over. */
@NullMarked
package io.evenkeel.internal.plan;

import org.jspecify.annotations.NullMarked;
