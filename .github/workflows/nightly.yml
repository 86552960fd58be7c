# Runs every seed and case of the tests. Publication does not wait for it.
name: Nightly tests

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    # A teacher's copy should not spend its minutes on these unasked.
    if: ${{ github.event_name != 'schedule' || vars.NIGHTLY_TESTS == 'on' }}
    runs-on: ubuntu-24.04
    # The shards are uneven, because none can divide the exercises of one system. docs/testing.md has the total time.
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      # Of the runner's browsers, Ubuntu lets only this one start its sandbox.
      CHROMIUM_PATH: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --ignore-scripts
      - name: Install the browser's fonts and libraries
        run: npx playwright install-deps chromium
      - name: Fetch OSTEP's simulator of AFS, with which a test compares ours
        run: |
          curl --fail --silent --show-error --retry 3 --output "$RUNNER_TEMP/afs.py" \
            https://raw.githubusercontent.com/remzi-arpacidusseau/ostep-homework/6c6cfc7e82c274fb7f0f068b5a75e1b42f7615b6/dist-afs/afs.py
          echo "OSTEP_AFS=$RUNNER_TEMP/afs.py" >> "$GITHUB_ENV"
      - run: npm run test:full -- --shard=${{ matrix.shard }}/${{ strategy.job-total }}
