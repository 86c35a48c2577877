module_sources = files('file_calls.c', 'inodes.c', 'journal.c')
