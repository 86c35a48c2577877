module_sources = files(
  'artefact.c', 'capability.c', 'fit.c', 'plan.c', 'profile.c', 'run.c', 'sequence.c', 'trace.c')
