package raftsim;

/**
 * An entry of the log. One with neither a command nor voters is a no-op, or anything else that is
 * not applied.
 *
 * @param term the term in which it was created
 * @param command the {@link CommandHeader#id} of its command, or 0
 * @param members the configuration that results from a membership change, or {@link Members#NONE}
 */
public record Entry(long term, long command, Members members) {
    /** Describes an entry that holds this command, or a no-op if the command is empty. */
    public static Entry of(long term, byte[] command) {
        long id = command.length == 0 ? 0 : CommandHeader.parse(command).id();
        return new Entry(term, id, Members.NONE);
    }

    /** It does what equals does, whose generated code is slow without the optimizing compiler. */
    boolean isSame(Entry other) {
        return term == other.term && command == other.command
                && (members == other.members || members.equals(other.members));
    }

    JsonWriter json() {
        return new JsonWriter()
                .put("term", term).put("command", command).put("members", members.json());
    }
}
