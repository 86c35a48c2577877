package raftsim;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Parses a line from raftsim, which is valid JSON in which all numbers are integers. */
final class JsonParser {
    private static final Names NAMES = new Names();

    private final byte[] line;
    private int at;

    JsonParser(byte[] line, int start) {
        this.line = line;
        at = start;
    }

    /** Returns the offset of the next line, once the object has been parsed. */
    int end() {
        while (line[at] != '\n') {
            at++;
        }
        return at + 1;
    }

    JsonObject object() {
        JsonObject object = new JsonObject();
        skip('{');
        while (!skip('}')) {
            skip('"');
            String name = text();
            // An option may have one of these names too, but its value is a number.
            boolean isBytes = peek() == '"' && (name.equals("bytes") || name.equals("command"));
            object.add(name, isBytes ? bytes() : value());
        }
        return object;
    }

    private Object value() {
        byte first = peek();
        if (first == '{') {
            return object();
        }
        if (first == '"') {
            at++;
            return text();
        }
        if (first == '[') {
            at++;
            List<Object> elements = new ArrayList<>();
            while (!skip(']')) {
                elements.add(value());
            }
            return elements;
        }
        if (first >= 'a') {
            at += first == 'f' ? "false".length() : "true".length();
            return first == 'n' ? null : Boolean.valueOf(first == 't');
        }
        return skip('-') ? -digits() : digits();
    }

    /** Skips blanks and separators, and returns the next byte. */
    private byte peek() {
        byte c = line[at];
        while (c == ',' || c == ':' || c == ' ' || c == '\t') {
            c = line[++at];
        }
        return c;
    }

    private boolean skip(char expected) {
        boolean isNext = peek() == expected;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private long digits() {
        long number = 0;
        for (byte c = line[at]; c >= '0' && c <= '9'; c = line[++at]) {
            number = 10 * number + c - '0';
        }
        return number;
    }

    private byte[] bytes() {
        int start = at + 1;
        int end = start;
        while (line[end] != '"') {
            end += 4; // Base64 with padding comes in groups.
        }
        at = end + 1;
        return Base64.getDecoder().decode(ByteBuffer.wrap(line, start, end - start)).array();
    }

    private String text() {
        int start = at;
        int end = start;
        boolean hasEscape = false;
        for (byte c = line[end]; c != '"'; c = line[++end]) {
            if (c == '\\') {
                hasEscape = true;
                end++;
            }
        }
        at = end + 1;
        return hasEscape ? unescape(new String(line, start, end - start, StandardCharsets.UTF_8))
                : NAMES.get(line, start, end);
    }

    private static String unescape(String escaped) {
        StringBuilder text = new StringBuilder();
        int i = 0;
        while (i < escaped.length()) {
            char c = escaped.charAt(i++);
            if (c != '\\') {
                text.append(c);
            } else if (escaped.charAt(i) == 'u') {
                text.append((char) Integer.parseInt(escaped, i + 1, i + 5, 16));
                i += 5;
            } else {
                c = escaped.charAt(i++);
                int control = "bfnrt".indexOf(c);
                text.append(control < 0 ? c : "\b\f\n\r\t".charAt(control));
            }
        }
        return text.toString();
    }
}
