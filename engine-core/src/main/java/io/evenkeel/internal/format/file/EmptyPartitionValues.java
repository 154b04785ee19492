package io.evenkeel.internal.format.file;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores empty strings in partitioned outputs. Spark rejects a directory {@code region=} and writes such rows to the
 * null partition. So does this engine, and distinguishes them from nulls by the file name:
 * {@code region=__HIVE_DEFAULT_PARTITION__/part-00000.empty-0.csv}. The numbers count directories upwards from the
 * file, so they hold whichever ancestor is read. Stateless.
 */
final class EmptyPartitionValues {

    private static final Pattern MARKED = Pattern.compile("part-[^.]+\\.empty((?:-\\d{1,3})+)(?:\\..*)?");

    private EmptyPartitionValues() {}

    /**
     * Returns the path of a file within its output.
     *
     * @param directory as {@link RowPath} returns it
     * @param name of the file, without its suffix
     */
    static String filePath(String directory, String name, String suffix) {
        String[] levels = directory.split("/", -1);
        StringBuilder mark = new StringBuilder();
        for (int above = 0; above < levels.length; above++) {
            if (levels[levels.length - 1 - above].endsWith("=")) {
                levels[levels.length - 1 - above] += PathColumn.NOTHING;
                mark.append('-').append(above);
            }
        }
        return String.join("/", levels) + "/" + name + (mark.isEmpty() ? "" : ".empty" + mark) + suffix;
    }

    /** Returns the partition columns of a file, with the empty strings that its name records. */
    static List<PathColumn> restored(List<PathColumn> columns, String fileName) {
        Matcher marked = MARKED.matcher(fileName);
        if (columns.isEmpty() || !marked.matches()) {
            return columns;
        }
        List<PathColumn> restored = new ArrayList<>(columns);
        for (String above : marked.group(1).substring(1).split("-", -1)) {
            int index = columns.size() - 1 - Integer.parseInt(above);
            if (index >= 0 && columns.get(index).value() == null) {
                restored.set(index, new PathColumn(columns.get(index).name(), ""));
            }
        }
        return List.copyOf(restored);
    }
}
