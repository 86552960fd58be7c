# Runs both tiers in four shards, for a pull request and before each publication.
name: Tests

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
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
      - run: npm test -- --shard=${{ matrix.shard }}/${{ strategy.job-total }}
      - run: npm run test:slow -- --shard=${{ matrix.shard }}/${{ strategy.job-total }}
