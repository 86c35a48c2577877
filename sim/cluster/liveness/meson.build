module_sources = files(
  'convergence.c', 'goal.c', 'intervention.c', 'live_quorum.c', 'outage.c', 'request_waits.c', 'stage_burst.c', 'stage_limits.c', 'stage_read.c',
  'stage_removal.c', 'stage_replies.c', 'stage_round.c', 'stage_settle.c', 'stage_stay.c', 'stage_transfer.c', 'stall.c')
