module_sources = files(
  'client_originals.c', 'server_client.c', 'server_description.c', 'server_failure.c', 'server_launch.c',
  'server_node.c', 'server_output.c', 'server_placeholders.c',
  'core_file.c', 'decoder_process.c', 'server_decoder.c', 'server_process.c', 'server_withheld.c',
  'stack_frame.c', 'thread_dump.c')
