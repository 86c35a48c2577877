module_sources = files(
  'fault.c', 'moment.c', 'partition.c')
