module wrapper // Keeps these files, which assemble.sh arranges, out of the module above.
