module_sources = files(
  'active_members.c', 'client.c', 'cluster.c', 'contract.c', 'count.c', 'disk_files.c', 'guarantee.c', 'hosted.c', 'machine.c',
  'network.c', 'node_options.c', 'perform.c', 'probe.c', 'process.c', 'replies.c', 'schedule.c', 'transport.c', 'writes.c')
