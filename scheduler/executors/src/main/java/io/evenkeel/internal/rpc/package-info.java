/**
 * Messages between processes of one application: named endpoints, and references to them, over mutually authenticated
 * connections. It is independent of the messages' content.
 */
@NullMarked
package io.evenkeel.internal.rpc;

import org.jspecify.annotations.NullMarked;
