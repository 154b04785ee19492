/** Row types for pairs and cogroups, and annotations that map properties to columns. */
@NullMarked
package io.evenkeel.record;

import org.jspecify.annotations.NullMarked;
