module_sources = files('calls.c', 'file_calls.c', 'inodes.c', 'instance.c', 'journal.c', 'payload.c',
  'status.c', 'timers.c')
