module_sources = files(
  'convergence.c', 'goal.c', 'intervention.c', 'live_quorum.c', 'stage_failover.c', 'stage_read.c',
  'stage_removal.c', 'stage_settle.c', 'stage_stay.c', 'stage_transfer.c', 'stall.c')
