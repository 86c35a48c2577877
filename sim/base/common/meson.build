module_sources = files(
  'base64.c', 'case_counts.c', 'choice.c', 'config.c', 'coverage_point.c', 'migration/name_migration.c',
  'exemption.c', 'ignored.c', 'json_reader.c', 'json_writer.c',
  'limit.c', 'option_values.c',
  'parse.c', 'queue.c', 'result_counts.c', 'setting.c', 'shortage.c', 'simulated_libc.c', 'spelling.c', 'store.c', 'store_kind.c', 'text.c', 'text_file.c', 'variant.c', 'violation.c',
  'wire/key_map.c', 'wire/wire_log.c')
