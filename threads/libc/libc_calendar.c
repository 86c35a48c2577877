/* libc_calendar.c - dates. A node's time zone is UTC. Even glibc's gmtime() reads /etc/localtime. */
#include "libc_result.h"

#include <limits.h>
#include <time.h>

enum { DAY_SECONDS = 24 * 60 * 60, ERA_DAYS = 146097 /* The calendar repeats after 400 years. */ };

static int64_t floor_divide(int64_t a, int64_t b) { return a / b - (a % b < 0); }

/* The days from 1 January 1970 to the start of a month, which is counted from January of the year 0. */
static int64_t days_before(int64_t months) {
    static const int days_before_month[] = {0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334};
    enum { LEAP_DAYS_BEFORE_1970 = 477 };
    const int64_t year = floor_divide(months, 12), month = months - year * 12;
    const int64_t last = month < 2 ? year - 1 : year; /* The last year whose February is over. */
    const int64_t leap_days =
        floor_divide(last, 4) - floor_divide(last, 100) + floor_divide(last, 400);
    return (year - 1970) * 365 + leap_days - LEAP_DAYS_BEFORE_1970 + days_before_month[month];
}

REPLACES struct tm *gmtime_r(const time_t *time, struct tm *out) {
    const int64_t days = floor_divide(*time, DAY_SECONDS);
    int64_t months = 1970 * 12 + days * (400 * 12) / ERA_DAYS; /* An estimate. */
    while (days_before(months) > days) months--;
    while (days_before(months + 1) <= days) months++;
    const int64_t year = floor_divide(months, 12);
    if (year - 1900 < INT_MIN || year - 1900 > INT_MAX) return null_result(-EOVERFLOW);
    const int seconds = (int)(*time - days * DAY_SECONDS);
    *out = (struct tm){.tm_sec = seconds % 60,
                       .tm_min = seconds / 60 % 60,
                       .tm_hour = seconds / 3600,
                       .tm_mday = (int)(days - days_before(months)) + 1,
                       .tm_mon = (int)(months - year * 12),
                       .tm_year = (int)(year - 1900),
                       .tm_wday = (int)(days % 7 + 7 + 4) % 7, /* Day 0 was a Thursday. */
                       .tm_yday = (int)(days - days_before(year * 12)),
                       .tm_zone = "UTC"};
    return out;
}
REPLACES_ALSO(gmtime_r, localtime_r);

REPLACES struct tm *gmtime(const time_t *time) {
    static struct tm result;
    return gmtime_r(time, &result);
}
REPLACES_ALSO(gmtime, localtime);

REPLACES time_t timegm(struct tm *date) {
    const int64_t months = ((int64_t)date->tm_year + 1900) * 12 + date->tm_mon;
    const int64_t hours = (days_before(months) + date->tm_mday - 1) * 24 + date->tm_hour;
    const time_t time = (hours * 60 + date->tm_min) * 60 + date->tm_sec;
    return gmtime_r(&time, date) != NULL ? time : -1;
}
REPLACES_ALSO(timegm, mktime);
REPLACES_ALSO(timegm, timelocal);

/* NOLINTBEGIN(bugprone-unsafe-functions,cert-msc24-c,cert-msc33-c): C defines ctime() so. */
REPLACES char *ctime_r(const time_t *time, char *out) {
    struct tm date;
    return gmtime_r(time, &date) != NULL ? asctime_r(&date, out) : NULL;
}

REPLACES char *ctime(const time_t *time) { return asctime(gmtime(time)); }
/* NOLINTEND(bugprone-unsafe-functions,cert-msc24-c,cert-msc33-c) */

REPLACES void tzset(void) {}
