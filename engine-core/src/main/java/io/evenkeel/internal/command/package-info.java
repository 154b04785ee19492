/** Subcommands of the command line that a module provides: the launcher finds them as services. */
@NullMarked
package io.evenkeel.internal.command;

import org.jspecify.annotations.NullMarked;
