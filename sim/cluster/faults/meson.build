module_sources = files(
  'episode.c', 'fault.c', 'fault_event.c', 'fault_tick.c', 'isolation.c', 'moment.c', 'operator.c', 'partition.c',
  'long_outage.c', 'member_fault.c', 'reset.c', 'shutdown.c', 'wall_clock.c', 'wiped_disk.c')
