/* runtime_services.h - the functions of the program that has loaded the runtime. */
#ifndef RUNTIME_SERVICES_H
#define RUNTIME_SERVICES_H

#include "base/os/threaded_entry.h"

/* nullptr only while the constructors of the runtime itself run. */
extern const struct threaded_services *runtime_services;

#endif
