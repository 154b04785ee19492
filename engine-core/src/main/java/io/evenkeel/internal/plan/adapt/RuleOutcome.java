package io.evenkeel.internal.plan.adapt;

/**
 * The change that a rule made to a read, or why it made none. Immutable.
 *
 * @param rule its name
 * @param applied whether it changed the plan
 * @param change the change, or what it would have been if it was not applied
 * @param reason the measurement behind the change, or what prevents it
 */
public record RuleOutcome(String rule, boolean applied, String change, String reason) {

    @Override
    public String toString() {
        return rule + (applied ? ": " : " (not applied): ") + change + ", since " + reason;
    }
}
