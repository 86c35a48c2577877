/* released_names.h - settings and choices that were renamed after a release. Input accepts both names.
 * Text for users has the current name, while JSON and saved runs keep the released one. */
#ifndef RELEASED_NAMES_H
#define RELEASED_NAMES_H

/* Both return `name` itself if it is not the other spelling of a renamed word. */
const char *spelling_current(const char *name);
const char *spelling_released(const char *name);

#endif
