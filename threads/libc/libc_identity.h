/* libc_identity.h - who and where a node is. All nodes report the same on every machine. */
#ifndef LIBC_IDENTITY_H
#define LIBC_IDENTITY_H

enum { IDENTITY_USER = 1000 }; /* And group. It is not root, for whom programs do extra work. */

#endif
