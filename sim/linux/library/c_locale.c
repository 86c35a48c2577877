/* c_locale.c - a node formats and compares text as in the locale "C", whatever name it asks for,
 * because other locales differ between machines. A name that ends in UTF-8 selects that encoding. */
#include "linux/kernel/call_result.h"
#include "process_heap.h"

#include <dlfcn.h>
#include <locale.h>
#include <string.h>
#include <strings.h>
#include <wchar.h>

static char plain_name[] = "C", utf8_name[] = "C.UTF-8";

/* These are the only locales, and all processes have them at the same addresses. That matters because
 * the real thread keeps the locale of the last simulated one. `utf8` is nullptr if the machine lacks it. */
static locale_t plain, utf8;
static char *(*real_setlocale)(int category, const char *name);

/* The C library reads the files of a locale and of its encoding only once, which must be now. */
static void load_locales(void) {
    locale_t (*real_newlocale)(int categories, const char *name, locale_t base);
    *(void **)&real_newlocale = dlsym(RTLD_NEXT, "newlocale");
    *(void **)&real_setlocale = dlsym(RTLD_NEXT, "setlocale");
    plain = real_newlocale(LC_ALL_MASK, plain_name, nullptr);
    if (real_setlocale(LC_CTYPE, utf8_name) == nullptr) return;
    utf8 = real_newlocale(LC_CTYPE_MASK, utf8_name, nullptr);
    mbrlen("a", 1, &(mbstate_t){0});
    real_setlocale(LC_CTYPE, plain_name);
}

__attribute__((constructor)) static void prepare_locales(void) {
    heap_allocate_constants(load_locales);
}

static bool names_utf8(const char *name) {
    const char *dot = strrchr(name, '.');
    return dot != nullptr && (strcasecmp(dot, ".UTF-8") == 0 || strcasecmp(dot, ".utf8") == 0);
}

static bool is_globally_utf8(void) {
    return strcmp(real_setlocale(LC_CTYPE, nullptr), plain_name) != 0;
}

REPLACES char *setlocale(int category, const char *name) {
    if (category != LC_ALL && category != LC_CTYPE) return plain_name;
    if (name != nullptr && names_utf8(name) && utf8 == nullptr) return null_result(-ENOENT);
    if (name != nullptr) real_setlocale(LC_CTYPE, names_utf8(name) ? utf8_name : plain_name);
    return is_globally_utf8() ? utf8_name : plain_name;
}

/* libstdc++ passes the bit of LC_ALL instead of LC_ALL_MASK. */
REPLACES locale_t newlocale(int categories, const char *name, locale_t base) {
    if (!(categories & (LC_CTYPE_MASK | 1 << LC_ALL))) return base != nullptr ? base : plain;
    if (!names_utf8(name)) return plain;
    return utf8 != nullptr ? utf8 : null_result(-ENOENT);
}
REPLACES_ALSO(newlocale, __newlocale);

REPLACES locale_t duplocale(locale_t locale) {
    if (locale != LC_GLOBAL_LOCALE) return locale;
    return is_globally_utf8() ? utf8 : plain;
}
REPLACES_ALSO(duplocale, __duplocale);

REPLACES void freelocale(locale_t locale) { (void)locale; }
REPLACES_ALSO(freelocale, __freelocale);

/* In the following functions, glibc would keep a pointer to this node's heap with the real thread,
 * which all nodes share. */

REPLACES char *strerror(int number) {
    static char unknown[32];
    return strerror_r(number, unknown, sizeof unknown);
}

REPLACES char *strerror_l(int number, locale_t locale) {
    (void)locale;
    return strerror(number);
}
