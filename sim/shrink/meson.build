module_sources = files(
  'annotate.c',
  'drawn_texts.c',
  'fault_summary.c',
  'recording.c',
  'shrink.c',
  'shrink_choices.c',
  'shrink_driver.c',
  'shrinker.c',
  'signature.c',
  'simplify.c',
  'simplify_commands.c',
)
