module_sources = files(
  'convergence.c', 'goal.c', 'intervention.c', 'live_quorum.c', 'maintenance.c', 'stall.c')
