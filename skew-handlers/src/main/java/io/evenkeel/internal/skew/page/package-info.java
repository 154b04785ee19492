/** The web UI and the REST API, for a running session and for event logs. */
@NullMarked
package io.evenkeel.internal.skew.page;

import org.jspecify.annotations.NullMarked;
