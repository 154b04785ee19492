package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.sql.SQLException;
import java.util.regex.Pattern;

/** Translates database failures. Stateless. */
public final class JdbcFailures {

    /** A JDBC URL that may contain a password. {@link java.sql.DriverManager} quotes the whole URL if it finds no driver. */
    private static final Pattern SECRET_URL = Pattern.compile("(?i)(jdbc:\\w+:).*(?:@|password|pwd|secret|token).*");

    private JdbcFailures() {}

    /** Returns a retryable failure that names the operation. */
    public static EngineException of(String what, SQLException cause) {
        String message = what + " failed: " + reason(cause);
        boolean hasSecret = Thrown.causes(cause).stream()
                .anyMatch(each -> SECRET_URL.matcher(Thrown.textOf(each)).find());
        return new EngineException(ErrorCode.DATABASE_FAILED, message, hasSecret ? null : cause);
    }

    /** Returns the database's message. For a batch, some drivers put the reason only in the next exception. */
    static String reason(SQLException failure) {
        StringBuilder reason = new StringBuilder();
        for (SQLException next : Thrown.chain(failure, SQLException::getNextException)) {
            String message =
                    SECRET_URL.matcher(String.valueOf(next.getMessage())).replaceAll("$1…");
            if (reason.indexOf(message) < 0) {
                reason.append(reason.isEmpty() ? "" : "; ").append(message);
                reason.append(" (SQL state ").append(next.getSQLState());
                reason.append(", code ").append(next.getErrorCode()).append(')');
            }
        }
        return reason.toString();
    }
}
