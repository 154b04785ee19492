package io.evenkeel.internal.skew.diagnosis.data;

import io.evenkeel.internal.format.file.ColumnFormat;
import io.evenkeel.internal.format.file.TableFormat;
import java.util.List;

/** Reports the skew that a shuffle by a column of data files would have. Immutable. */
public final class DataDiagnosis {

    private final DataReport report;

    private DataDiagnosis(DataReport report) {
        this.report = report;
    }

    /**
     * Reads files.
     *
     * @param inputs each a file, a directory or a pattern
     * @param column whose values are the keys
     * @param partitions of the shuffle
     * @param redactKeys whether reports show hashes in place of keys
     * @param input the explicit options for reading the files
     * @param formats those that are known beside CSV and JSON lines
     * @param tables the table formats whose directories may be inputs
     * @throws io.evenkeel.error.EngineException if a file can't be read or lacks the column
     */
    public static DataDiagnosis of(
            List<String> inputs,
            String column,
            int partitions,
            boolean redactKeys,
            DataInput input,
            List<ColumnFormat> formats,
            List<TableFormat> tables) {
        KeySurvey survey = new KeySurvey(partitions);
        DataFiles reader = new DataFiles(column, survey, input, formats);
        for (String path : inputs) {
            tables.stream()
                    .filter(table -> table.matches(path))
                    .findFirst()
                    .ifPresentOrElse(table -> reader.read(path, table), () -> reader.read(path));
        }
        reader.finish();
        return new DataDiagnosis(new DataReport(column, survey, DataVerdict.of(survey), redactKeys));
    }

    public String text() {
        return report.text();
    }

    public String json() {
        return report.json();
    }

    public String html() {
        return report.html();
    }
}
