/* program_report.h - answers raftsim's queries about the program, which cannot notice them. */
#ifndef PROGRAM_REPORT_H
#define PROGRAM_REPORT_H

#include "node/server/server_link.h"

/* Writes the answer to the data of the link. */
void program_report(enum link_turn query);

#endif
