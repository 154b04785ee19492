/** Callbacks for reading query results over JDBC and for writing rows, one transaction per partition. */
@NullMarked
package io.evenkeel.jdbc;

import org.jspecify.annotations.NullMarked;
