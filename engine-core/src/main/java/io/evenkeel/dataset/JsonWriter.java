package io.evenkeel.dataset;

import io.evenkeel.file.Compression;
import io.evenkeel.file.SaveMode;
import io.evenkeel.internal.json.JsonFormat;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.text.TextSettings;
import java.util.List;
import java.util.Set;

/**
 * Says how rows are written as JSON lines, in UTF-8; ends with {@link #save}. Immutable: each call gives a new one.
 *
 * <p>Rows may be records, maps, lists, arrays, and in them texts, numbers, booleans, enums (by name), dates, times, UUIDs and
 * null.
 */
public final class JsonWriter<T> {

    private final FileSave<T> save;

    JsonWriter(FileSave<T> save) {
        this.save = save;
    }

    /** What happens to a directory that exists; by default it is an error. */
    public JsonWriter<T> mode(SaveMode mode) {
        return new JsonWriter<>(save.withMode(mode));
    }

    /** Short for {@link #mode} with {@link SaveMode#OVERWRITE}, or with {@link SaveMode#ERROR_IF_EXISTS} if false. */
    public JsonWriter<T> overwrite(boolean replace) {
        return new JsonWriter<>(save.withOverwrite(replace));
    }

    /**
     * Writes the values of these columns into the paths of the files and not into these, as Spark and Hive do: {@code
     * dt=2026-12-01/country=DE/part-00000}. Rows are sorted by them, so that there are few files, and one at a time is open in a
     * task. {@link EngineSession} reads the columns again from the directory.
     */
    public JsonWriter<T> partitionBy(String... columns) {
        return new JsonWriter<>(save.withPartitionColumns(List.of(columns)));
    }

    /** Returns the plan that saving runs, with all its shuffles; see {@link Dataset#explain}. */
    public String explain() {
        return save.explain();
    }

    /** How the files are packed; not at all unless said. */
    public JsonWriter<T> compression(Compression compression) {
        return new JsonWriter<>(save.withCompression(compression));
    }

    /**
     * Runs the job. The directory is complete when it holds {@code _SUCCESS}; a job that fails leaves nothing, and what
     * it would have replaced stays as it was.
     */
    public void save() {
        CallSite site = CallSites.of("save");
        TextSettings settings = TextSettings.from(save.rows().session.configuration());
        save.run(new JsonFormat<>(settings.malformed(), Set.copyOf(save.partitionColumns())), site);
    }
}
