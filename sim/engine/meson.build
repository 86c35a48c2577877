module_sources = files(
  'checkpoint.c', 'checkpoint_network.c', 'engine.c', 'invariant.c', 'lifetime.c')
