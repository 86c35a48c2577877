/* mutant_bound.c - an exported function before and after the code of each mutant (engine_cut.h). */
#define EXPORTED(name) __attribute__((export_name(#name "_MUTANTID"))) void name##_MUTANTID(void)
#define BOUND(name)                                                                                \
    EXPORTED(name);                                                                                \
    EXPORTED(name) {}

#ifdef IS_END
BOUND(end)
#else
BOUND(begin)
#endif
