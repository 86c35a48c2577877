module_sources = files(
  'bad_sectors.c', 'file_calls.c', 'inodes.c', 'journal.c', 'power_loss.c')
