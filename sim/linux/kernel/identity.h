/* identity.h - who and where a node is. All nodes report the same on every machine. */
#ifndef IDENTITY_H
#define IDENTITY_H

#define IDENTITY_HOST "raftsim"

constexpr int IDENTITY_USER =
    1000; /* And group. It is not root, for whom programs do extra work. */

#endif
