#!/bin/sh
# hello.sh - a program that only declares $OPTIONS.
printf '{"call":"hello","version":1,"options":[%s]}\n' "$OPTIONS" >&4
exec cat <&3
