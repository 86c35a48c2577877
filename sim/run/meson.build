module_sources = files(
  'artefact.c', 'capability.c', 'fit.c', 'profile.c', 'run.c', 'sequence.c', 'trace.c')
module_tests = {'artefact': [], 'checkpoint': ['mutants'], 'fit': [], 'profile': [], 'run': []}
if get_option('b_sanitize') == 'none' # It has 400,000 runs, which would take minutes with sanitizers.
  module_tests += {'exhaustive': []}
endif
