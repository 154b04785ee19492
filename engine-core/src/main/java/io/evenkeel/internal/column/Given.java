package io.evenkeel.internal.column;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a function has or gives, as far as it comes from the value that it got. Immutable. */
sealed interface Given {

    /** What is looked at of the value if so much is of this. */
    PartsRead read(PartsRead ofThis);

    /** The same where the value is what another function gives. */
    Given of(Given value);

    /** The value itself, or what is found in it by the accessors of pairs and of groups. */
    record Part(List<String> accessors) implements Given {

        static final Part ALL = new Part(List.of());

        /** Copies the list. */
        public Part {
            accessors = List.copyOf(accessors);
        }

        /** What a method gives that takes nothing but this. */
        FunctionReads accessor(String owner, String name, String type) {
            String accessor = Accessors.name(owner, name, type);
            return accessor.equals(PartsRead.KEY)
                            || accessor.equals(PartsRead.VALUE)
                            || PartsRead.SIDES.contains(accessor)
                    ? new FunctionReads(PartsRead.NOTHING, part(accessor))
                    : new FunctionReads(read(PartsRead.of(accessor, PartsRead.ALL)), new Other());
        }

        /** What a method of an iterable, or of its iterator, gives that takes nothing but this. */
        Optional<FunctionReads> ofIterable(String owner, String name) {
            return switch (owner + '.' + name) {
                case "java/lang/Iterable.iterator" -> Optional.of(new FunctionReads(PartsRead.NOTHING, this));
                case "java/util/Iterator.next" ->
                    Optional.of(new FunctionReads(PartsRead.NOTHING, part(PartsRead.EACH)));
                case "java/util/Iterator.hasNext" ->
                    Optional.of(new FunctionReads(read(PartsRead.NOTHING), new Other()));
                default -> Optional.empty();
            };
        }

        private Part part(String accessor) {
            List<String> longer = new ArrayList<>(accessors);
            longer.add(accessor);
            return new Part(longer);
        }

        @Override
        public PartsRead read(PartsRead ofThis) {
            PartsRead read = ofThis;
            for (int i = accessors.size() - 1; i >= 0; i--) {
                read = PartsRead.of(accessors.get(i), read);
            }
            return read;
        }

        @Override
        public Given of(Given value) {
            Given found = value;
            for (String accessor : accessors) {
                if (found instanceof Both both) {
                    found = accessor.equals(PartsRead.KEY) ? both.key() : both.value(); // nobody iterates over a pair
                } else if (found instanceof Either either) {
                    Part step = new Part(List.of(accessor));
                    found = new Either(step.of(either.one()), step.of(either.other()));
                } else if (found instanceof Part part) {
                    found = part.part(accessor);
                } else {
                    return new Other();
                }
            }
            return found;
        }
    }

    /** A pair that was made. */
    record Both(Given key, Given value) implements Given {

        @Override
        public PartsRead read(PartsRead ofThis) {
            return key.read(ofThis.key()).and(value.read(ofThis.value()));
        }

        @Override
        public Given of(Given other) {
            return new Both(key.of(other), value.of(other));
        }
    }

    /** One of two, as a branch has it. */
    record Either(Given one, Given other) implements Given {
        @Override
        public PartsRead read(PartsRead ofThis) {
            return one.read(ofThis).and(other.read(ofThis));
        }

        @Override
        public Given of(Given value) {
            return new Either(one.of(value), other.of(value));
        }
    }

    /** Something that the function holds. */
    record Held(Object held) implements Given {

        @Override
        public PartsRead read(PartsRead ofThis) {
            return PartsRead.NOTHING;
        }

        @Override
        public Given of(Given value) {
            return this;
        }
    }

    /** An object that is of this class, and not of one below it. */
    record Exactly(Class<?> type) implements Given {
        @Override
        public PartsRead read(PartsRead ofThis) {
            return PartsRead.NOTHING;
        }

        @Override
        public Given of(Given value) {
            return this;
        }
    }

    /** Anything else: what was looked at for it is known already. */
    record Other() implements Given {

        @Override
        public PartsRead read(PartsRead ofThis) {
            return PartsRead.NOTHING;
        }

        @Override
        public Given of(Given value) {
            return this;
        }
    }
}
