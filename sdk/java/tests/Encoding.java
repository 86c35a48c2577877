import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import raftsim.Codec;
import raftsim.Role;

/** Every type that Codec supports survives a round trip, and the others are refused. */
final class Encoding {
    private record Pair(int second, Object first) {}

    private record Empty() {}

    private static class Parent {
        long inherited;
    }

    private static final class Child extends Parent {
        static int shared;
        byte[] bytes;
    }

    private Encoding() {}

    public static void main(String[] arguments) {
        Object tree = Arrays.asList(null, true, false, -1, Long.MIN_VALUE, "\u00e9", Role.LEADER,
                new Pair(2, new Empty()), new LinkedHashSet<>(List.of(3, 1, 2)), List.of());
        Object copy = Codec.decode(Codec.encode(tree));
        assert copy.equals(tree) && copy.toString().equals(tree.toString()) : copy;

        Child child = new Child();
        child.inherited = 7;
        child.bytes = new byte[] {1, 2};
        byte[] encoded = Codec.encode(child);
        Child.shared = 1;
        child = (Child) Codec.decode(encoded);
        assert child.inherited == 7 && Arrays.equals(child.bytes, new byte[] {1, 2});
        assert Child.shared == 1;

        for (Object value : List.of(1.5, Optional.empty(), Map.of(1, 2), new StringBuilder())) {
            refuses(() -> Codec.encode(value), "cannot encode a " + value.getClass().getName());
        }
        refuses(() -> Codec.decode(new byte[] {1}), "cannot decode the tag 1");
    }

    private static void refuses(Runnable call, String message) {
        try {
            call.run();
            throw new AssertionError("no exception: " + message);
        } catch (IllegalArgumentException e) {
            assert e.getMessage().equals(message) : e;
        }
    }
}
