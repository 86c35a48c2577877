module_sources = files(
  'liveness.c', 'checkpoint.c', 'checkpoint_network.c', 'client.c', 'cluster.c', 'contract.c', 'count.c', 'disk_files.c', 'engine.c',
  'fault.c', 'goal.c', 'guarantee.c', 'hosted.c', 'invariant.c', 'lifetime.c', 'machine.c', 'moment.c', 'network.c', 'node_options.c',
  'operator.c', 'partition.c', 'perform.c', 'probe.c', 'process.c', 'replies.c', 'schedule.c', 'active_members.c', 'transport.c', 'writes.c')
