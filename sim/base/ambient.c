/* ambient.c - the variable of ambient.h. */
#include "ambient.h"

_Thread_local struct ambient *ambient_current;
