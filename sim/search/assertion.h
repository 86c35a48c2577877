/* assertion.h - the size of an assertion's text; see crash.h. */
#include "crash.h"
