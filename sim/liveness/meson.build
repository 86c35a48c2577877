module_sources = files(
  'goal.c', 'liveness.c')
