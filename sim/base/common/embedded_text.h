/* embedded_text.h - text files that the build embeds in the program, so that a copy of the binary
 * works without them. */
#ifndef EMBEDDED_TEXT_H
#define EMBEDDED_TEXT_H

/* An array of these ends with an element whose name is nullptr. */
struct embedded_text {
    const char *name, *text;
};

#endif
