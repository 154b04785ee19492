package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A path with wildcards: {@code *}, {@code ?} and {@code [a-z]} within a name, {@code {one,two}} anywhere, a backslash
 * that escapes the next character. A wildcard at the start of a name does not match names that start with {@code _} or
 * {@code .}. Confined to one thread.
 */
final class PathPattern {

    /** Matches the root of a store and the path below it. */
    private static final Pattern STORE = Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]+://[^/]*/)(.*)", Pattern.DOTALL);

    /** Matches a character after a backslash, or percent-encoded bytes as the first group. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\.|((?:%\\p{XDigit}{2})++)", Pattern.DOTALL);

    private static final Pattern SYNTAX = Pattern.compile("[*?\\[{},\\\\]");

    private final List<String> alternatives;
    private final UnfinishedCommits commits;

    private PathPattern(String pattern, UnfinishedCommits commits) {
        this.commits = commits;
        alternatives = expand(pattern);
    }

    /**
     * Returns the files and directories that a pattern matches. A {@code file:} URI is percent-decoded only if it matches
     * nothing as it is, because the names of partition directories contain such escapes themselves.
     */
    static Collection<FileStatus> matches(String pattern, UnfinishedCommits commits) throws IOException {
        if (!pattern.startsWith("file:/")) {
            return new PathPattern(pattern, commits).matches();
        }
        String local = pattern.replaceFirst("file:/+", "/");
        Collection<FileStatus> found = new PathPattern(local, commits).matches();
        return found.isEmpty() ? new PathPattern(decoded(local), commits).matches() : found;
    }

    /** Decodes a pattern. It is not parsed as a URI, in which wildcards are illegal or start a query. */
    private static String decoded(String pattern) {
        return ESCAPE.matcher(pattern)
                .replaceAll(escape ->
                        Matcher.quoteReplacement(escape.group(1) == null ? escape.group() : literal(escape.group(1))));
    }

    /** Returns the pattern that matches the text of percent-encoded bytes. */
    private static String literal(String encoded) {
        String text = URLDecoder.decode(encoded, StandardCharsets.UTF_8);
        return SYNTAX.matcher(text).replaceAll("\\\\$0");
    }

    static boolean hasWildcards(String text) {
        return text.chars().anyMatch(character -> "*?[{\\".indexOf(character) >= 0);
    }

    /** Returns the distinct existing matches, sorted by name. */
    private Collection<FileStatus> matches() throws IOException {
        Map<FilePath, FileStatus> found = new TreeMap<>();
        for (String alternative : alternatives) {
            Matcher store = STORE.matcher(alternative);
            boolean isStore = store.matches();
            String path = isStore ? store.group(2) : alternative;
            FilePath top = FilePath.of(isStore ? store.group(1) : path.startsWith("/") ? "/" : "");
            for (FileStatus match : matches(top, List.of(path.split("/+")))) {
                found.put(match.path(), match);
            }
        }
        return found.values();
    }

    private List<FileStatus> matches(FilePath top, List<String> names) throws IOException {
        List<FilePath> reached = List.of(top);
        List<FileStatus> seen = List.of();
        for (String name : names) {
            if (!hasWildcards(name)) {
                reached = reached.stream().map(path -> path.resolve(name)).toList();
                seen = List.of();
                continue;
            }
            List<FileStatus> next = new ArrayList<>();
            for (FilePath directory : reached) {
                commits.completeAt(directory);
                next.addAll(matches(directory, name));
            }
            seen = next;
            reached = next.stream()
                    .filter(FileStatus::isDirectory)
                    .map(FileStatus::path)
                    .toList();
        }
        if (!seen.isEmpty()) {
            return List.copyOf(seen);
        }
        List<FileStatus> found = new ArrayList<>();
        for (FilePath path : reached) {
            commits.completeAbove(path);
            if (PartNames.isPart(path.name()) && path.parent().isPresent()) {
                commits.completeAt(path.parent().get());
            }
            path.store().look(path).ifPresent(found::add);
        }
        return List.copyOf(found);
    }

    private static List<FileStatus> matches(FilePath directory, String name) throws IOException {
        Predicate<String> matcher = NamePattern.of(name);
        boolean showsHidden = name.startsWith("_") || name.startsWith(".");
        try {
            return directory.store().list(directory, entry -> (showsHidden || !isHidden(entry)) && matcher.test(entry));
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        }
    }

    /** Returns whether inputs skip a name: markers such as {@code _SUCCESS}, hidden files, and {@code lost+found}. */
    static boolean isHidden(String name) {
        return name.startsWith("_") || name.startsWith(".") || name.equals("lost+found");
    }

    /** Splits at the commas outside of braces. */
    static List<String> splitList(String text) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case '\\' -> i++;
                case '{' -> depth++;
                case '}' -> depth = Math.max(0, depth - 1);
                case ',' -> {
                    if (depth == 0) {
                        parts.add(text.substring(from, i));
                        from = i + 1;
                    }
                }
                default -> {}
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    /** Returns one pattern for each choice in braces, so that a choice may contain slashes. */
    private static List<String> expand(String pattern) {
        int open = unescaped(pattern, '{', 0);
        if (open < 0) {
            return List.of(pattern);
        }
        int close = closing(pattern, open);
        if (close < 0) {
            throw new IllegalArgumentException("'{' without '}'");
        }
        List<String> expanded = new ArrayList<>();
        for (String choice : splitList(pattern.substring(open + 1, close))) {
            expanded.addAll(expand(pattern.substring(0, open) + choice + pattern.substring(close + 1)));
        }
        return List.copyOf(expanded);
    }

    private static int unescaped(String text, char wanted, int from) {
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) == '\\') {
                i++;
            } else if (text.charAt(i) == wanted) {
                return i;
            }
        }
        return -1;
    }

    private static int closing(String pattern, int open) {
        int depth = 0;
        for (int i = open; i < pattern.length(); i++) {
            switch (pattern.charAt(i)) {
                case '\\' -> i++;
                case '{' -> depth++;
                case '}' -> {
                    if (--depth == 0) {
                        return i;
                    }
                }
                default -> {}
            }
        }
        return -1;
    }
}
