# Runs the README's two commands on every supported system, and .ci/run on Linux.
# The weekly run, and one that is started by hand, use the thorough suite.
name: Test
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  ci:
    runs-on: ubuntu-latest
    # `.ci/run` installs its tools from Debian's packages and from conda-forge.
    container:
      image: node:24-bookworm
      options: --init
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$PWD"
      - if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/run --thorough
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
        node: [22, 24]
        include:
          # The oldest version that package.json allows.
          - os: ubuntu-latest
            node: "20.19.0"
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - run: npm run quickstart
      - run: npm test
      - run: npm run build
      - run: node bin/sameview.js scenarios
      - name: Draw a PNG with the installed browser
        run: node bin/sameview.js draw -n 3 -f 1 --link 1 -o link.png
