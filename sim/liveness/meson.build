module_sources = files(
  'convergence.c', 'goal.c', 'intervention.c', 'live_quorum.c', 'stall.c')
