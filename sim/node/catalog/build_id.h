/* build_id.h - the identity of this build. */
#ifndef BUILD_ID_H
#define BUILD_ID_H

/* A hash of the sources of raft/ and sim/ and of the build options that matter, made by the
 * build: two builds with the same id give the same digests. The runs of a mutant depend on its
 * patch, too: see node_build_id in nodes.h. */
extern const char build_id[];
/* The version of raftsim, as MAJOR.MINOR.PATCH. */
extern const char build_version[];

#endif
