module_sources = files('comparison.c', 'directory.c', 'excerpt.c', 'history.c', 'machines.c', 'model.c', 'reopen.c', 'replica.c',
  'replicas.c', 'request.c', 'shared_object.c')
# The machines of this program are written as a user writes one: each exports `raftsim_machine`, by another name here.
machines = ['kv', 'bank', 'objects']
foreach machine : machines
  sim += static_library('machine_' + machine, machine + '.c', c_args: '-Draftsim_machine=machine_' + machine,
    include_directories: public_include)
endforeach
