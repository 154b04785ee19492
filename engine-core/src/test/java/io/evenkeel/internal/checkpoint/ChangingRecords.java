package io.evenkeel.internal.checkpoint;

/** Records whose constructors change a component each time they run. Their names are in stored files. */
final class ChangingRecords {

    private ChangingRecords() {}

    record Cents(long amount) {
        Cents {
            amount *= 100;
        }
    }

    record Shout(int id, String text) {
        Shout {
            text += "!";
        }
    }
}
