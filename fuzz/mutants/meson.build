# Each patch makes a copy of the core with one planted bug, which is a node of its own. Only the files that it changes,
# and the adapter, are compiled again.
mutants = {
  'C01': 'C01-commit-old-term.patch',
  'C05': 'C05-most-frequent-match-commits.patch',
  'C10': 'C10-own-copy-commits-nothing.patch',
  'C12': 'C12-commit-beyond-the-message.patch',
  'C14': 'C14-commit-follows-the-leader-down.patch',
  'C15': 'C15-own-copy-counts-at-once.patch',
  'CS01': 'CS01-retry-applied-twice.patch',
  'CS02': 'CS02-overtaken-counts-as-retry.patch',
  'D01': 'D01-hung-disk-keeps-office.patch',
  'D02': 'D02-failed-sync-is-repeated.patch',
  'D03': 'D03-log-cut-without-snapshot.patch',
  'D04': 'D04-stored-entries-applied-again.patch',
  'D05': 'D05-vote-emptied-before-it-is-rewritten.patch',
  'D06': 'D06-leader-takes-back-what-it-cannot-store.patch',
  'D07': 'D07-store-ahead-of-a-snapshot-skips-entries.patch',
  'E01': 'E01-any-log-wins.patch',
  'E02': 'E02-votes-are-counted.patch',
  'E03': 'E03-vote-cleared-by-leader.patch',
  'E04': 'E04-late-vote-counts.patch',
  'E06': 'E06-short-log-is-refused.patch',
  'E08': 'E08-longer-log-wins.patch',
  'E18': 'E18-no-vote-for-itself.patch',
  'L01': 'L01-heartbeat-resets-no-timer.patch',
  'L02': 'L02-any-peer-is-a-quorum.patch',
  'L03': 'L03-earlier-term-gets-no-pre-vote.patch',
  'L05': 'L05-refusal-tells-no-term.patch',
  'L16': 'L16-rejection-restarts-no-timer.patch',
  'L17': 'L17-rejection-is-no-contact.patch',
  'M01': 'M01-change-before-own-term.patch',
  'M02': 'M02-joint-majority-of-all.patch',
  'M06': 'M06-change-not-taken-back.patch',
  'M07': 'M07-learner-refuses-its-vote.patch',
  'M09': 'M09-committed-members-elect.patch',
  'M12': 'M12-old-voter-ignores-itself.patch',
  'P01': 'P01-vote-not-stored.patch',
  'P02': 'P02-vote-lost-in-restart.patch',
  'P03': 'P03-acknowledge-before-sync.patch',
  'P07': 'P07-snapshot-clears-vote.patch',
  'PV1': 'PV1-prevote-any-log.patch',
  'PV2': 'PV2-prevote-disloyal.patch',
  'PV3': 'PV3-prevote-refusal-counts.patch',
  'PV4': 'PV4-prevote-old-term.patch',
  'PV5': 'PV5-pre-vote-clears-vote.patch',
  'R01': 'R01-truncate-always.patch',
  'R02': 'R02-matching-entries-rewritten.patch',
  'R04': 'R04-first-entries-appended-again.patch',
  'R06': 'R06-match-assigned.patch',
  'R08': 'R08-match-from-rejection.patch',
  'R09': 'R09-late-answer-counts.patch',
  'R10': 'R10-all-entries-acknowledged.patch',
  'R12': 'R12-late-rejection-counts.patch',
  'R14': 'R14-next-batch-waits.patch',
  'R17': 'R17-old-progress-is-kept.patch',
  'R20': 'R20-old-tail-stays.patch',
  'RC01': 'RC01-recovers-by-commit-index.patch',
  'RC02': 'RC02-restart-ends-recovery.patch',
  'RC03': 'RC03-lost-copies-still-count.patch',
  'RD01': 'RD01-read-without-quorum.patch',
  'RD05': 'RD05-lease-from-the-answer.patch',
  'RD08': 'RD08-lease-survives-transfer.patch',
  'RD09': 'RD09-read-before-own-commit.patch',
  'S02': 'S02-old-snapshot-installed.patch',
  'S06': 'S06-snapshot-without-members.patch',
  'S07': 'S07-older-state-gets-newest-index.patch',
  'S08': 'S08-snapshot-with-uncommitted-members.patch',
  'S09': 'S09-older-state-with-newest-sessions.patch',
  'S10': 'S10-full-follower-gets-no-snapshot.patch',
  'S11': 'S11-compaction-restarts-the-transfer.patch',
  'S12': 'S12-room-before-the-snapshot-is-durable.patch',
  'ST01': 'ST01-damage-is-a-torn-tail.patch',
  'ST02': 'ST02-log-ends-at-damage.patch',
  'ST03': 'ST03-checksum-is-not-compared.patch',
  'ST04': 'ST04-record-of-an-older-segment.patch',
  'ST07': 'ST07-gap-reads-as-empty-entries.patch',
  'ST08': 'ST08-lost-snapshot-makes-a-new-node.patch',
  'ST09': 'ST09-unsynced-mark-is-trusted.patch',
  'ST10': 'ST10-foreign-record-is-accepted.patch',
  'T01': 'T01-successor-is-refused.patch',
  'T02': 'T02-follower-hands-over.patch',
  'T03': 'T03-transfer-never-ends.patch',
  'T04': 'T04-learner-takes-over.patch',
}
if not get_option('mutants')
  if want_tests
    error('the tests need the mutants: -Dtests=false')
  endif
  mutants = {}
endif

mutant_patches = []
mutant_sources = {}
mutant_objects = []
table = find_program('table.sh')
apply = find_program('apply.sh')
one_symbol = find_program('one_symbol.sh')
ld = find_program('ld.bfd', 'ld')
objcopy = find_program('objcopy')

fs = import('fs')

# Under link-time optimization an object would hold bytecode, in which objcopy cannot make names local.
mutant_args = ['-fno-lto', '-DNODE_RAFT_RULES=NODE_IS_MUTANT', sector_args]
if fuzzing_engine == 'libfuzzer'
  # libFuzzer looks at the counters of all mutants after each run. It finds the bugs as soon without them.
  mutant_args += no_counters
endif
core = raft_sources + storage_source
unchanged = static_library('raft_unchanged', core, include_directories: raft_include, c_args: mutant_args)

foreach id, name : mutants
  patch = fs.read(name)
  changed = []
  outputs = []
  same = []
  foreach source : core
    if patch.contains('+++ b/raft/' + fs.name(source) + '\n')
      changed += source
      outputs += id + '_' + fs.name(source)
    else
      same += source
    endif
  endforeach
  sources = custom_target('mutant_' + id, input: files(name), output: outputs + [id + '_node_raft.c'],
    depend_files: changed + adapter_source,
    command: [apply, '@INPUT@', '@OUTDIR@', id, changed, adapter_source])
  mutant_sources += {id: [same, sources]}
  symbol = 'node_mutant_' + id
  library = static_library('mutant_' + id, sources,
    include_directories: [sim_include, raft_include],
    c_args: [mutant_args, '-DNODE_RAFT=' + symbol, '-DNODE_RAFT_NAME="mutant:@0@"'.format(id)])
  objects = [library.extract_all_objects(recursive: false), unchanged.extract_objects(same)]
  mutant_objects += custom_target(symbol, input: objects, output: symbol + '.o',
    command: [one_symbol, ld, objcopy, '@OUTPUT@', symbol, '@INPUT@'])
  mutant_patches += files(name)
endforeach

mutant_table = custom_target('mutants.c', input: [build_id, mutant_patches], output: 'mutants.c',
  command: [table, '@OUTPUT@', '@INPUT@'])
