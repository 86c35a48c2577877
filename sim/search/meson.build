module_sources = files(
  'allocated.c', 'batch.c', 'byte_set.c', 'campaign.c', 'corpus.c', 'counterexample.c', 'coverage.c',
  'crash.c', 'crash_stack.c', 'crew.c', 'detect.c', 'drawn_texts.c', 'elf_symbol.c',
  'explore.c', 'explore_file.c', 'explore_path.c', 'failure.c', 'fuzz_try.c', 'fuzzer.c', 'guard.c', 'hunt.c', 'inbox.c', 'ingredients.c', 'known_bug.c', 'ladder.c',
  'move.c', 'performer.c', 'recording.c', 'reduce.c', 'rescue.c', 'retell.c', 'scene.c', 'shrink.c', 'simplify.c',
  'plain_words.c', 'state_set.c', 'successor.c', 'rehearsal.c', 'trial.c', 'watchdog.c', 'words.c', 'worker.c')
module_tests = {'batch': [], 'campaign': [], 'detect': [], 'explore': ['mutants'], 'performer': [], 'state_set': [], 'words': []}
if get_option('raft_log_max') == 256 # The recorded failures are of such a core.
  module_tests += {'shrink': ['mutants']}
endif
if get_option('raft_log_max') == 256 # Libraries have limits of their own.
  module_scripts = ['crashes', 'explore_hang', 'library_reports', 'shrinking']
endif
