module_sources = files('bad_sectors.c', 'calls.c', 'file_calls.c', 'inodes.c', 'instance.c', 'journal.c', 'payload.c',
  'pipe.c', 'pipe_calls.c', 'pipe_child.c', 'pipe_json.c', 'power_loss.c', 'status.c', 'timers.c')
