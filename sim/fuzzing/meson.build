module_sources = files(
  'corpus.c',
  'counters.c',
  'fuzzer.c',
)
