package io.evenkeel.internal.format.text;

import java.util.Optional;

/** The sign of a currency beside a number, as spreadsheets show amounts: {@code $1,234.50}, {@code -5 €}, {@code ($5)}. Stateless. */
final class CurrencySign {

    private CurrencySign() {}

    /** Returns the only currency sign in a string that also has digits and no letters. */
    static Optional<String> of(String text) {
        int at = place(text);
        boolean isOnly = at >= 0 && place(text.substring(at + 1)) < 0;
        return isOnly
                        && text.chars().anyMatch(Character::isDigit)
                        && text.chars().noneMatch(Character::isLetter)
                ? Optional.of(text.substring(at, at + 1))
                : Optional.empty();
    }

    private static int place(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.getType(text.charAt(i)) == Character.CURRENCY_SYMBOL) {
                return i;
            }
        }
        return -1;
    }

    /** Returns a number without the sign, if that precedes or follows all digits. */
    static String remove(String text, String sign) {
        int at = sign.isEmpty() ? -1 : text.indexOf(sign);
        if (at < 0) {
            return text;
        }
        String before = text.substring(0, at);
        String behind = text.substring(at + sign.length());
        boolean isOutside =
                before.chars().noneMatch(Character::isDigit) || behind.chars().noneMatch(Character::isDigit);
        return isOutside ? before.strip() + behind.strip() : text;
    }
}
