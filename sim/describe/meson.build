module_sources = files('action_text.c', 'describe.c', 'performed_text.c')
