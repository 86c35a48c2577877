libc_sources = files()
