# Runs the two tiers side by side, for a pull request and before each publication.
name: Tests

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  tier:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        script: [test, 'test:slow']
    env:
      # Of the runner's browsers, Ubuntu lets only this one start its sandbox.
      CHROMIUM_PATH: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
          cache: npm
      - run: npm ci --ignore-scripts
      - name: Install the browser's fonts and libraries
        run: npx playwright install-deps chromium
      - run: npm run ${{ matrix.script }}
