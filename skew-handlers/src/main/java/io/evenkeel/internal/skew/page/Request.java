package io.evenkeel.internal.skew.page;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request. Immutable.
 *
 * @param path its parts, decoded, without empty ones
 * @param query the values of each parameter
 */
record Request(List<String> path, Map<String, List<String>> query) {

    /** Copies the collections. */
    Request {
        path = List.copyOf(path);
        query = Map.copyOf(query);
    }

    /**
     * @throws IllegalArgumentException if its percent-encoding is malformed
     */
    static Request of(URI uri) {
        List<String> path = new ArrayList<>();
        for (String part : String.valueOf(uri.getRawPath()).split("/", -1)) {
            if (!part.isEmpty()) {
                path.add(decoded(part.replace("+", "%2B")));
            }
        }
        Map<String, List<String>> query = new LinkedHashMap<>();
        String raw = uri.getRawQuery();
        for (String pair : raw == null ? new String[0] : raw.split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                query.computeIfAbsent(decoded(pair.substring(0, equals)), name -> new ArrayList<>())
                        .add(decoded(pair.substring(equals + 1)));
            }
        }
        return new Request(path, query);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /** Returns the request without the first parts of the path. */
    Request below(int parts) {
        return new Request(path.subList(parts, path.size()), query);
    }

    /** Returns a part of the path; empty if it has fewer. */
    String part(int place) {
        return place < path.size() ? path.get(place) : "";
    }

    Optional<String> value(String name) {
        return Optional.ofNullable(query.get(name)).map(values -> values.get(0));
    }

    List<String> values(String name) {
        return query.getOrDefault(name, List.of());
    }

    /** Returns a non-negative integer parameter, or the default. */
    int number(String name, int absent) {
        return value(name).map(Request::count).filter(count -> count >= 0).orElse(absent);
    }

    /** Parses a non-negative integer; returns -1 if the string is not one. */
    static int count(String text) {
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
    }
}
