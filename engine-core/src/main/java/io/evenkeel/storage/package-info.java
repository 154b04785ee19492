/** Storage levels and the storage status of cached datasets. */
@NullMarked
package io.evenkeel.storage;

import org.jspecify.annotations.NullMarked;
