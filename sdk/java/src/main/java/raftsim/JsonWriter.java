package raftsim;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Encodes a line for raftsim, or an object in one. It writes bytes at once, because strings and
 * maps in between would take longer than most events. A member whose value is null is left out.
 */
final class JsonWriter {
    /** Larger numbers are strings, because some JSON parsers would round them. */
    private static final long NUMBER_MAX = (1L << 53) - 1;

    private String call;
    private byte[] data = new byte[128];
    private int size;

    /** The object's closing brace is added when it is copied. */
    JsonWriter() {
        add('{');
    }

    static JsonWriter call(String name) {
        JsonWriter line = new JsonWriter();
        line.call = name;
        line.addAscii("\"call\":\"");
        line.addAscii(name);
        line.add('"');
        return line;
    }

    String callName() {
        return call;
    }

    JsonWriter put(String name, long number) {
        addName(name);
        addNumber(number);
        return this;
    }

    JsonWriter putUnlessZero(String name, long number) {
        return number == 0 ? this : put(name, number);
    }

    JsonWriter put(String name, Object value) {
        if (value != null) {
            addName(name);
            addValue(value);
        }
        return this;
    }

    boolean hasBytesOf(JsonWriter other) {
        return other != null && Arrays.equals(data, 0, size, other.data, 0, other.size);
    }

    /** Returns the size of the object in bytes. */
    int size() {
        return size + 1;
    }

    void copyTo(byte[] target, int offset) {
        System.arraycopy(data, 0, target, offset, size);
        target[offset + size] = '}';
    }

    private void addName(String name) {
        if (size > 1) {
            add(',');
        }
        add('"');
        addAscii(name);
        add('"');
        add(':');
    }

    /** A test for an interface is slow if it fails, so that one comes last. */
    private void addValue(Object value) {
        if (value instanceof JsonWriter object) {
            reserve(object.size());
            object.copyTo(data, size);
            size += object.size();
        } else if (value instanceof byte[] bytes) {
            addBase64(bytes);
        } else if (value instanceof Number number) {
            addNumber(number.longValue());
        } else if (value instanceof String text) {
            addText(text);
        } else if (value instanceof Enum<?> constant) {
            addText(constant.name().toLowerCase(Locale.ROOT));
        } else if (value instanceof Duration duration) {
            // It is rounded up, so that a timer never fires before its deadline.
            addNumber(Math.max(0, TimeUnit.MICROSECONDS.convert(duration.plusNanos(999))));
        } else if (value instanceof Boolean flag) {
            addAscii(flag.toString());
        } else {
            add('[');
            for (Object element : (Collection<?>) value) {
                if (data[size - 1] != '[') {
                    add(',');
                }
                addValue(element);
            }
            add(']');
        }
    }

    private void addNumber(long number) {
        if (number >= 0 && number < 10) {
            add('0' + (int) number);
        } else if (number >= 0 && number <= NUMBER_MAX) {
            addAscii(Long.toString(number));
        } else {
            addText(Long.toUnsignedString(number));
        }
    }

    private void addBase64(byte[] bytes) {
        byte[] digits = Base64.getEncoder().encode(bytes);
        add('"');
        reserve(digits.length);
        System.arraycopy(digits, 0, data, size, digits.length);
        size += digits.length;
        add('"');
    }

    private void addText(String text) {
        add('"');
        for (byte c : text.getBytes(StandardCharsets.UTF_8)) {
            if (c == '"' || c == '\\') {
                add('\\');
                add(c);
            } else if (c == 0) {
                addAscii("\\\\0"); // The texts of host.h cannot hold this character.
            } else if (c > 0 && c < ' ') {
                addAscii(c < 16 ? "\\u000" : "\\u00");
                addAscii(Integer.toHexString(c));
            } else {
                add(c);
            }
        }
        add('"');
    }

    @SuppressWarnings("deprecation") // It is correct for ASCII, and no other method avoids a copy.
    private void addAscii(String text) {
        reserve(text.length());
        text.getBytes(0, text.length(), data, size);
        size += text.length();
    }

    private void add(int c) {
        reserve(1);
        data[size++] = (byte) c;
    }

    private void reserve(int more) {
        if (more > data.length - size) {
            grow(more);
        }
    }

    private void grow(int more) {
        data = Arrays.copyOf(data, 2 * size + more + 128);
    }
}
