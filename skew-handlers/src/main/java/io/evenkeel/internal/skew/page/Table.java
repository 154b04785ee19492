package io.evenkeel.internal.skew.page;

import io.evenkeel.internal.skew.diagnosis.report.Html;
import java.util.List;
import java.util.function.Consumer;

/** Writes an HTML table cell by cell. Confined to one thread. */
final class Table {

    /** A column. Numbers are right-aligned on one line; text is left-aligned and wraps. */
    record Column(String title, String style) {}

    private final Html html;
    private final List<Column> columns;
    private int column;

    Table(Html html, List<Column> columns) {
        this.html = html;
        this.columns = columns;
        html.raw("<div class=\"scroll\"><table class=\"list\"><thead><tr>");
        columns.forEach(each -> html.element("th scope=\"col\" class=\"" + each.style() + "\"", each.title()));
        html.raw("</tr></thead><tbody>\n");
    }

    Table(Html html, Column... columns) {
        this(html, List.of(columns));
    }

    static Column number(String title) {
        return new Column(title, "number");
    }

    /** Returns a column of short text, which stays on one line. */
    static Column word(String title) {
        return new Column(title, "word");
    }

    static Column text(String title) {
        return new Column(title, "text");
    }

    /** Writes the next cells. A row ends after its last column. */
    Table cells(String... texts) {
        for (String text : texts) {
            cell(cell -> cell.text(text));
        }
        return this;
    }

    Table cell(Consumer<Html> content) {
        html.raw(column == 0 ? "<tr>" : "")
                .raw("<td class=\"" + columns.get(column).style() + "\">");
        content.accept(html);
        column = (column + 1) % columns.size();
        html.raw(column == 0 ? "</td></tr>\n" : "</td>");
        return this;
    }

    void end() {
        html.raw("</tbody></table></div>\n");
    }
}
