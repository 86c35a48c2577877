/* format.c - the choices that all formats share. */
#include "format.h"

struct printing printing;
