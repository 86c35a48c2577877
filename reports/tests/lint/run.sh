#!/bin/sh
# run.sh FILE... - eslint and the type checker of TypeScript over these scripts, from the root of the project. JSDoc tells the
# types of parameters. A script of a page names those that it uses: /// <reference path="dom.js" />
set -eu
lint=reports/tests/lint
(cd $lint && { npm ls >/dev/null 2>&1 || npm ci --no-audit --no-fund --silent; })
PATH=$PWD/$lint/node_modules/.bin:$PATH
code=0
eslint --config $lint/eslint.config.js "$@" || code=1
for file; do
    # Scripts that it names may be older than this check.
    { tsc --noEmit --allowJs --checkJs --strict false --noImplicitAny --skipLibCheck --target es2022 --module esnext \
        --moduleResolution bundler --typeRoots $lint/node_modules/@types --types node $lint/packages.d.ts "$file" || true; } |
        awk -v file="$file(" '/^[^ ]/ { counts = /^error/ || index($0, file) == 1 } counts { print; wrong = 1 } END { exit wrong }' ||
        code=1
done
exit $code
