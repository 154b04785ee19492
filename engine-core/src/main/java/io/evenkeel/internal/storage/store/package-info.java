/** File paths, and the local and remote stores that they refer to. */
@NullMarked
package io.evenkeel.internal.storage.store;

import org.jspecify.annotations.NullMarked;
