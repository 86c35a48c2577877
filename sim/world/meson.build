module_sources = files(
  'action.c', 'action_text.c', 'calm.c', 'checkpoint.c', 'checkpoint_network.c', 'client.c', 'cluster.c', 'contract.c',
  'count.c', 'describe.c', 'engine.c', 'fault.c', 'goal.c', 'hosted.c', 'invariant.c', 'lifetime.c', 'machine.c', 'moment.c', 'needs.c', 'network.c',
  'operator.c', 'node_options.c', 'partition.c', 'perform.c', 'performed_text.c', 'probe.c', 'process.c', 'schedule.c', 'sometimes.c', 'survey.c',
  'transport.c', 'writes.c')
