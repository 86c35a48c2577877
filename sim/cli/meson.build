module_sources = files(
  'again.c', 'bench_checkpoint.c', 'bench_heap.c', 'command_adapters.c', 'command_bench.c', 'command_check_node.c', 'command_detect.c',
  'command_explore.c', 'command_fmt.c', 'command_fuzz.c', 'command_list.c', 'command_merge.c', 'command_new_node.c', 'command_replay.c',
  'command_report.c', 'command_run.c', 'command_scenario.c', 'command_shrink.c', 'completion.c', 'detect_table.c',
  'explanation.c', 'file_list.c', 'finding_table.c', 'fuzz_finding.c', 'gallery_guide.c', 'github.c', 'json.c',
  'junit.c', 'manual.c', 'merge.c', 'merge_page.c', 'merge_read.c', 'node_choice.c', 'option_set.c', 'option_table.c',
  'options.c', 'output.c', 'progress_file.c', 'progress_line.c', 'reducing.c', 'report_events.c', 'report_formats.c',
  'report_gallery.c', 'report_html.c', 'report_play.c', 'report_run.c', 'saved_run.c', 'scenario_report.c',
  'shard.c', 'situation.c', 'command_check_machine.c', 'summary.c', 'tracing.c', 'value.c', 'verdict.c')
module_tests = {'bench_rounds': [], 'again': []}
module_scripts = ['scenario', 'silent', 'texts']
# These tests do not depend on the limits of the core.
if get_option('raft_log_max') == 256
  module_scripts += ['broken_machines', 'ci', 'cli', 'fuzz', 'gallery', 'json_fields', 'many', 'merge', 'released', 'slurm',
                     'capabilities', 'user_paths', 'user_text']
  # Sanitizers would take minutes for these campaigns, and see nothing new.
  # They also reserve more address space than `long_campaign` allows.
  if get_option('b_sanitize') == 'none'
    module_scripts += ['docs', 'long_campaign', 'upgrades']
  endif
endif
