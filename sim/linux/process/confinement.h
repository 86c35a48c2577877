/* confinement.h - keeps the process away from the real system. A program could overwrite the runtime, so this
 * guards against mistakes, and not against an attack. */
#ifndef CONFINEMENT_H
#define CONFINEMENT_H

/* From now on, the process dies with its parent, and each system call of the program causes SIGSYS. The runtime
 * itself can neither create a socket nor open a file for writing. */
void confinement_start(void);

#endif
