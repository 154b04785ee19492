package io.evenkeel.internal.parquet;

import org.apache.parquet.Version;
import org.apache.parquet.column.statistics.Statistics;

/** Describes the Parquet library on the class path, which on a Spark cluster is Spark's older one. Stateless. */
final class LibraryVersion {

    /** Its name and version, as files state them. */
    static final String NAME = name();

    /** Whether its statistics and column indexes count NaN values. */
    static final boolean COUNTS_NANS = countsNans();

    private LibraryVersion() {}

    /** Reads the constant by reflection, because the compiler would inline that of the version that it sees. */
    private static String name() {
        try {
            return String.valueOf(Version.class.getField("FULL_VERSION").get(null));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the Parquet library does not state its version", e);
        }
    }

    private static boolean countsNans() {
        try {
            return Statistics.class.getMethod("isNanCountSet").getReturnType() == boolean.class;
        } catch (NoSuchMethodException e) {
            return false;
        }
    }
}
