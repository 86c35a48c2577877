# The library of the files that the program contains. Other directories add them to `embedded_bytes` and `embedded_texts`.
sources = []
foreach name, target : embedded_bytes
  # A compiler waits only for a custom target. The copy is empty if this build lacks the target.
  sources += custom_target(output: name + '.bin', capture: true, command: ['cat', '/dev/null', target])
  sources += configure_file(input: 'bytes.c.in', output: name + '.c', configuration: {'NAME': name})
endforeach
foreach name, texts : embedded_texts
  rows = []
  foreach title, path : texts
    rows += f'    {"@title@", (const char *)(const unsigned char[]){\n#embed "@path@" suffix(,)\n    0}},'
  endforeach
  sources += configure_file(input: 'texts.c.in', output: name + '.c', configuration: {'NAME': name, 'ROWS': '\n'.join(rows)})
endforeach
embedded = static_library('embedded', sources, include_directories: sim_include, override_options: cold_options)
