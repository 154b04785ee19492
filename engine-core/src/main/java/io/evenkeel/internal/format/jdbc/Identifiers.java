package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.format.jdbc.Database.Trait;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts between names as statements write them and as the catalog stores them. Confined to its connection's thread. */
record Identifiers(Connection connection, DatabaseMetaData metadata, String quote) {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z][A-Za-z0-9_]*");

    /** A part of a qualified name. Dots between quotes do not separate parts. */
    private static final Pattern PART = Pattern.compile("(?:\"[^\"]*+\"|`[^`]*+`|[^.])++");

    /**
     * A table as the catalog names it.
     *
     * @param owner its schema, or its catalog in a database without schemas
     */
    record Table(String owner, String name) {}

    static Identifiers of(Connection connection) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        return new Identifiers(
                connection, metadata, metadata.getIdentifierQuoteString().strip());
    }

    String quoted(String stored) {
        return quoted(stored, quote);
    }

    /** @param quote empty if the database has none */
    static String quoted(String stored, String quote) {
        return quote + stored.replace(quote, quote + quote) + quote;
    }

    /** Quotes a name only if it would mean something else without. */
    String inStatements(String stored) throws SQLException {
        return PLAIN.matcher(stored).matches() && stored(stored).equals(stored) ? stored : quoted(stored);
    }

    /** Resolves a name that may be qualified. */
    Table table(String written) throws SQLException {
        List<String> parts = PART.matcher(written)
                .results()
                .map(part -> part.group().strip())
                .toList();
        String owner = parts.size() < 2
                ? ownerOf(connection.getSchema(), connection.getCatalog())
                : stored(parts.get(parts.size() - 2));
        return new Table(owner, parts.isEmpty() ? written : stored(parts.get(parts.size() - 1)));
    }

    static String ownerOf(@Nullable String schema, @Nullable String catalog) {
        return schema == null ? String.valueOf(catalog) : schema;
    }

    /**
     * Returns the same string for two spellings of a table's name that differ in case only, unless they are different
     * tables. Where the driver does not reliably report that, they count as one.
     */
    String identity(String written) throws SQLException {
        boolean isCaseSensitive = Database.of(connection).has(Trait.TABLE_NAMES_ARE_FILES)
                ? metadata.supportsMixedCaseIdentifiers()
                : metadata.storesLowerCaseIdentifiers() || metadata.storesUpperCaseIdentifiers();
        if (!isCaseSensitive) {
            return written.toLowerCase(Locale.ROOT);
        }
        StringBuilder identity = new StringBuilder();
        for (Matcher part = PART.matcher(written); part.find(); ) {
            identity.append('.').append(stored(part.group().strip()));
        }
        return identity.toString();
    }

    private String stored(String name) throws SQLException {
        if (!quote.isEmpty() && name.length() > 2 && name.startsWith(quote) && name.endsWith(quote)) {
            return name.substring(1, name.length() - 1).replace(quote + quote, quote);
        }
        if (metadata.storesUpperCaseIdentifiers()) {
            return name.toUpperCase(Locale.ROOT);
        }
        return metadata.storesLowerCaseIdentifiers() ? name.toLowerCase(Locale.ROOT) : name;
    }
}
