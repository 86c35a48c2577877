/* libc_locale.c - a node has only the locale "C". glibc would read any other from the real disk, and
 * the machine's environment would then change how the node formats and compares text. */
#include "runtime.h"

#include <locale.h>
#include <string.h>

REPLACES char *setlocale(int category, const char *name) {
    (void)category, (void)name;
    static char only[] = "C";
    return only;
}

/* It accepts any name, because std::locale("") passes that of the environment. */
REPLACES locale_t newlocale(int categories, const char *name, locale_t base) {
    (void)categories, (void)name;
    return base != NULL ? base : duplocale(LC_GLOBAL_LOCALE);
}
REPLACES_ALSO(newlocale, __newlocale);

/* In the following functions, glibc would keep a pointer to this node's heap with the real thread,
 * which all nodes share. */

REPLACES locale_t uselocale(locale_t locale) {
    (void)locale;
    return LC_GLOBAL_LOCALE;
}
REPLACES_ALSO(uselocale, __uselocale);

REPLACES char *strerror(int number) {
    static char unknown[32];
    return strerror_r(number, unknown, sizeof unknown);
}

REPLACES char *strerror_l(int number, locale_t locale) {
    (void)locale;
    return strerror(number);
}
