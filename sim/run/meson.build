module_sources = files(
  'saved_run.c', 'capability.c', 'fit.c', 'plan.c', 'profile.c', 'run.c', 'sequence.c', 'trace.c',
  'violation_logs.c', 'warm_up.c')
