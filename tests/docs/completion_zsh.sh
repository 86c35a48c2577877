#!/bin/sh
# completion_zsh.sh RAFTSIM - the completions for zsh are valid syntax, and can be sourced.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require zsh

expect 0 '#compdef raftsim' completions zsh
mv out _raftsim
command_exits 0 zsh -n _raftsim
# shellcheck disable=SC2016 # The variable is that of zsh.
command_exits 0 zsh -f -c 'autoload -U compinit; compinit -u -D; source ./_raftsim; echo $_comps[raftsim]'
equal "$(cat out err)" _raftsim 'the function that completes raftsim'
finish
