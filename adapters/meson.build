# Built by their tests only, as ./dev adapter builds them; a test is skipped where a package of its Raft is missing.
if want_tests and is_plain
  adapter_test = find_program('adapter.sh')
  foreach name : ['etcd-raft', 'libraft', 'pysyncobj']
    test('adapter_' + name, adapter_test, args: [raftsim, name], suite: ['sim', 'long'], timeout: 600)
  endforeach
  test('adapter_libraft_version', find_program('libraft/version.sh'), suite: 'sim')
endif
