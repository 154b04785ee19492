/** Generated programs that run with the optimizer, without it, and on plain Java collections. */
@NullMarked
package io.evenkeel.parquet.differential;

import org.jspecify.annotations.NullMarked;
