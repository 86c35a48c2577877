# A seed of an executable takes seconds, so this job limits the time and not the number of seeds.
# It needs a wheel of raftsim in the directory .raftsim. If your server is compiled, build it in both checkouts before the campaign.
name: raftsim
on: pull_request
permissions:
  contents: read
jobs:
  campaign:
    runs-on: ubuntu-latest
    # The comparison, its shrinking and its benchmarks continue after the last seed.
    timeout-minutes: 60
    env:
      NODE_FILE: sample.server
      TIME: 15m
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # This is a merge commit, whose first parent is the base.
      - name: Install raftsim
        run: pipx install .raftsim/raftsim-*.whl
      - name: Run the campaign
        run: |
          [ ! -d scenarios ] || raftsim replay scenarios --node "$NODE_FILE"
          git worktree add --detach "$RUNNER_TEMP/base" HEAD^
          first=$((GITHUB_RUN_NUMBER * 10000))
          raftsim run --node "$NODE_FILE" --base "$RUNNER_TEMP/base/$NODE_FILE" --nodes 3 \
            --seeds "$first..$((first + 9999))" --time "$TIME"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: raftsim-out
          path: raftsim-out
          if-no-files-found: ignore
