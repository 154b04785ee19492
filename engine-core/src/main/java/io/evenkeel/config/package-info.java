/** The configuration of a session, and value types of settings. */
@NullMarked
package io.evenkeel.config;

import org.jspecify.annotations.NullMarked;
