/** Events about executors, jobs, stages, tasks and caching, which one bus delivers to listeners in order. */
@NullMarked
package io.evenkeel.event;

import org.jspecify.annotations.NullMarked;
