/* declaration_code.h - writes the capabilities of a node as source code in the language of its SDK. */
#ifndef DECLARATION_CODE_H
#define DECLARATION_CODE_H

#include "base/common/text.h"
#include "node/host/host_flags.h"

/* Adds lines that can replace those in the SDK's template. `node` is the name of the implementation. */
void declaration_code_add(struct text *t, const char *node, struct host_flag_set flags);

#endif
