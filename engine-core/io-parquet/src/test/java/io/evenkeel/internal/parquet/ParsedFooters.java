package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputListing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.io.SeekableInputStream;

/** Compares what {@link FooterParser} reads with what the library reads. */
final class ParsedFooters {

    private ParsedFooters() {}

    static void assertLikeLibrary(Path file) throws IOException {
        assertThat(compareIfParsed(file)).as("the footer is parsed").isTrue();
    }

    /** Returns false if the parser leaves the footer to the library. */
    static boolean compareIfParsed(Path file) throws IOException {
        FilePiece piece = InputListing.list(file.toString()).get(0);
        try (SeekableInputStream in = new PieceInput(piece).newStream()) {
            Optional<Footer> parsed = FooterParser.read(piece, in);
            parsed.ifPresent(footer -> assertThat(contents(footer)).isEqualTo(contents(Footer.withBounds(piece))));
            return parsed.isPresent();
        }
    }

    private static List<Object> contents(Footer footer) {
        List<Object> all = new ArrayList<>(
                List.of(footer.columns().toString(), ColumnReading.shown(footer.columns()), footer.words()));
        footer.columns().getFields().forEach(column -> all.add(ColumnReading.shown(column)));
        for (BlockMetaData group : footer.rowGroups()) {
            group.getColumns()
                    .forEach(chunk -> all.add(List.of(
                            group.getRowCount(),
                            chunk.getPath(),
                            chunk.getPrimitiveType().toString(),
                            chunk.getValueCount(),
                            chunk.getStartingPos(),
                            chunk.getTotalSize(),
                            footer.withoutNulls().contains(chunk))));
        }
        return all;
    }
}
