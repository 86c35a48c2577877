# The same as .ci/run at home, on a fresh Debian with GCC 16; every night with --full.
name: ci
on:
  push:
  pull_request:
  schedule:
    - cron: '17 2 * * *'
permissions:
  contents: read
jobs:
  debian:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ github.event_name == 'schedule' && 150 || 60 }}
    container:
      image: gcc:16
      # Tests wait for orphaned processes to disappear, which needs an init process. Docker's default restrictions keep gdb and the
      # sanitizers from turning address randomization off.
      options: --init --privileged
    steps:
      - run: apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: '3.15'
      - run: pip install pytest
      # The checkout belongs to the runner's user, so git, and Go through git, would refuse it to root.
      - run: git config --system --add safe.directory '*'
      # It installs all that it needs, including newer toolchains than Debian's, and fails if a test is skipped for lack of it.
      - run: .ci/run ${{ github.event_name == 'schedule' && '--full' || '' }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: failures
          path: |
            build/ci-campaign
            build/ci-campaign.xml
          if-no-files-found: ignore
