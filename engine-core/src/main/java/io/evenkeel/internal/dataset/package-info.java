/** The services that the public API requires from other modules. */
@NullMarked
package io.evenkeel.internal.dataset;

import org.jspecify.annotations.NullMarked;
