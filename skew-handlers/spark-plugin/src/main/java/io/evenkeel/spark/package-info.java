/** Entry points that Apache Spark loads by name, for jobs that do not depend on this engine. */
@NullMarked
package io.evenkeel.spark;

import org.jspecify.annotations.NullMarked;
