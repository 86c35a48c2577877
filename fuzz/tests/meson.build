if want_tests and fuzzing_engine == 'none'
  corpus = find_program('corpus.sh')
  mutant = find_program('mutant.sh')
  foreach name, target : fuzz_targets
    test('corpus_' + name, corpus,
      args: [target, meson.project_source_root() / 'fuzz' / 'corpus' / name], suite: 'fuzz')
  endforeach
  test('node_build', find_program('node_build.sh'),
    args: [raftsim, meson.project_source_root() / 'fuzz' / 'mutants'], suite: 'fuzz')
  test('mutant_scenarios', find_program('mutant_scenarios.sh'),
    args: [raftsim, meson.project_source_root() / 'fuzz' / 'mutants' / 'scenarios'], suite: 'fuzz')
  # The logs of some stories are too long for a smaller core, and state machines do not depend on it. With sanitizers these campaigns
  # would take minutes, and see nothing new.
  if get_option('raft_log_max') == 256 and get_option('b_sanitize') == 'none'
    test('known_bugs', find_program('known_bugs.sh'), args: raftsim, env: ['CC=' + ' '.join(cc.cmd_array())], suite: 'fuzz',
      timeout: 300)
    machine_mutant = find_program('machine_mutant.sh')
    foreach name : ['K01-cache-survives-a-snapshot', 'K02-sessions-not-in-the-snapshot', 'K03-retry-gets-another-reply',
        'K04-order-of-a-seeded-hash', 'B01-refusal-is-not-remembered', 'B02-journal-is-applied-twice',
        'B03-counter-not-in-the-snapshot', 'O01-uploads-not-in-the-snapshot', 'O02-applied-taken-from-the-commit-index',
        'O03-parts-are-written-in-place', 'O04-counter-outside-of-the-store']
      test('machine_' + name.substring(0, 3), machine_mutant, suite: 'fuzz', timeout: 300,
        args: [raftsim, meson.project_source_root() / 'sim', meson.project_source_root() / 'fuzz/machine_mutants' / name + '.patch'])
    endforeach
  endif
  # C10: a small log is full of no-ops before it shows with the profile swarm.
  # M01: two leaders must each begin a change at the wrong time, and a third one undo it.
  # RD05: a leader must be cut off for long, while two clients ask different leaders.
  # RD08: a leader must be cut off as its successor starts.
  # RC03: a node that goes on must have lost entries.
  profiles = {'C10': get_option('raft_log_max') < 64 ? 'lossy' : 'swarm', 'M01': 'changes', 'RC03': 'crashy', 'RD05': 'reads', 'RD08': 'reads'}
  # The default campaign must find the bugs that released versions of the core had.
  foreach id : ['S10', 'S11', 'S12', 'ST09', 'ST10']
    profiles += {id: 'mixed'}
  endforeach
  # Campaigns fill a log only to the brim if it has room for many no-ops (draw_load in profile.c). The test mutant_scenarios
  # shows these two bugs with any log.
  needs_large_log = ['S10', 'S12']
  foreach id, name : get_option('b_sanitize') == 'none' ? mutants : {}
    if id in needs_large_log and get_option('raft_log_max') < 256
      continue
    endif
    test('mutant_' + id, mutant,
      args: [raftsim, id, '40000', profiles.get(id, 'swarm')], suite: 'fuzz', timeout: 600)
  endforeach
endif
