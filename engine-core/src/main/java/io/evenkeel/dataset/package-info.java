/** The main API: sessions, datasets, their transformations and actions, and readers and writers. */
@NullMarked
package io.evenkeel.dataset;

import org.jspecify.annotations.NullMarked;
