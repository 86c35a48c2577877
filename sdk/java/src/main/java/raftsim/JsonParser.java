package raftsim;

import java.util.ArrayList;
import java.util.List;

/** Parses a line from raftsim, which is valid JSON in which all numbers are integers. */
final class JsonParser {
    private final String line;
    private int at;

    private JsonParser(String line) {
        this.line = line;
    }

    static JsonObject parse(String line) {
        return (JsonObject) new JsonParser(line).value();
    }

    private Object value() {
        if (skip('{')) {
            JsonObject object = new JsonObject();
            while (!skip('}')) {
                object.put((String) value(), value());
            }
            return object;
        }
        if (skip('[')) {
            List<Object> elements = new ArrayList<>();
            while (!skip(']')) {
                elements.add(value());
            }
            return elements;
        }
        return skip('"') ? text() : literal();
    }

    /** Skips blanks and separators, and then this character if it is next. */
    private boolean skip(char expected) {
        while (" \t,:".indexOf(line.charAt(at)) >= 0) {
            at++;
        }
        boolean isNext = line.charAt(at) == expected;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private String text() {
        String plain = line.substring(at, line.indexOf('"', at));
        if (plain.indexOf('\\') < 0) { // Most of the input is base64, and indexOf is vectorized.
            at += plain.length() + 1;
            return plain;
        }
        StringBuilder text = new StringBuilder();
        for (char c = line.charAt(at++); c != '"'; c = line.charAt(at++)) {
            text.append(c == '\\' ? escaped() : c);
        }
        return text.toString();
    }

    private char escaped() {
        char c = line.charAt(at++);
        if (c == 'u') {
            at += 4;
            return (char) Integer.parseInt(line, at - 4, at, 16);
        }
        int control = "bfnrt".indexOf(c);
        return control < 0 ? c : "\b\f\n\r\t".charAt(control);
    }

    private Object literal() {
        int start = at;
        while (" \t,]}".indexOf(line.charAt(at)) < 0) {
            at++;
        }
        return switch (line.charAt(start)) {
            case 't' -> Boolean.TRUE;
            case 'f' -> Boolean.FALSE;
            case 'n' -> null;
            default -> Long.valueOf(Long.parseLong(line, start, at, 10));
        };
    }
}
