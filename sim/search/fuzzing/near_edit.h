/* near_edit.h - what each kind of edit does to a run. */
#ifndef NEAR_EDIT_H
#define NEAR_EDIT_H

#include "near_run.h"

/* It does nothing if the state allows no action of that kind. */
void near_edit_apply(struct near_run *r, const struct near_edit *edit);

#endif
