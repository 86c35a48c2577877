/* commands.h - the commands of the command line. Each returns its exit code. */
#ifndef COMMANDS_H
#define COMMANDS_H

#include "app/cli/options.h"

enum exit_code command_run(const struct options *o);
enum exit_code command_merge(const struct options *o);
enum exit_code command_replay(const struct options *o);
enum exit_code command_shrink(const struct options *o);
enum exit_code command_keep(const struct options *o);
enum exit_code command_fmt(const struct options *o);
enum exit_code command_report(const struct options *o);
enum exit_code command_bench(const struct options *o);
enum exit_code command_detect(const struct options *o);
enum exit_code command_explain(const struct options *o);
enum exit_code command_explore(const struct options *o);
enum exit_code command_fuzz(const struct options *o);
enum exit_code command_check_node(const struct options *o);
enum exit_code command_check_machine(const struct options *o);
enum exit_code command_adapters(const struct options *o);
enum exit_code command_lab(const struct options *o);
enum exit_code command_line_coverage(const struct options *o);
enum exit_code command_completions(const struct options *o);
enum exit_code command_new_node(const struct options *o);
enum exit_code command_list(const struct options *o);

#endif
