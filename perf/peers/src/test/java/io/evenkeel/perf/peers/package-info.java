@NullMarked
package io.evenkeel.perf.peers;

import org.jspecify.annotations.NullMarked;
