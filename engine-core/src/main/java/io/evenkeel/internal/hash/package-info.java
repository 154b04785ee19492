/** The hash table of aggregations, joins and groupings. */
@NullMarked
package io.evenkeel.internal.hash;

import org.jspecify.annotations.NullMarked;
