module_sources = files(
  'fault.c', 'moment.c', 'operator.c', 'partition.c')
