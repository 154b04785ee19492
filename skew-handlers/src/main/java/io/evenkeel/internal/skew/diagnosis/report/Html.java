package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.event.PlainText;

/** Writes HTML; every text goes through {@link #text}. Confined to one thread. */
public final class Html {

    private final StringBuilder page = new StringBuilder(64 << 10);

    /** Appends trusted markup that this package generated. */
    public Html raw(String markup) {
        page.append(markup);
        return this;
    }

    /** Appends untrusted text, escaped for elements and quoted attributes. */
    public Html text(String text) {
        String plain = PlainText.line(text);
        for (int i = 0; i < plain.length(); i++) {
            char character = plain.charAt(i);
            switch (character) {
                case '&' -> page.append("&amp;");
                case '<' -> page.append("&lt;");
                case '>' -> page.append("&gt;");
                case '"' -> page.append("&quot;");
                case '\'' -> page.append("&#39;");
                default -> page.append(character);
            }
        }
        return this;
    }

    /** Appends an element with text content. */
    public Html element(String tag, String text) {
        int end = tag.indexOf(' ');
        return raw("<" + tag + ">").text(text).raw("</" + (end < 0 ? tag : tag.substring(0, end)) + ">\n");
    }

    /** Appends a table row. */
    public Html row(String cell, String... texts) {
        raw("<tr>");
        for (String text : texts) {
            raw("<" + cell + ">").text(text).raw("</" + cell + ">");
        }
        return raw("</tr>\n");
    }

    /** Appends a block of code. */
    Html code(String title, String code) {
        if (!code.isEmpty()) {
            element("h4", title);
            raw("<pre><code>");
            boolean first = true;
            for (String line : code.split("\n", -1)) {
                raw(first ? "" : "\n").text(line);
                first = false;
            }
            raw("</code></pre>\n");
        }
        return this;
    }

    @Override
    public String toString() {
        return page.toString();
    }
}
