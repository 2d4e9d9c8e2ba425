name: ci
on: [push, pull_request]
jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [main, course, judge, simulator, integrations, compatibility]
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # make check-api needs the commit of the last release
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
      - run: .ci/run ${{ matrix.part }}
        env:
          REQUIRE_HISTORY: 1
  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
      # Each command is a step of its own, because PowerShell goes on after one that fails.
      - run: go build -o lab.exe ./simulations/locklab
      - run: ./lab.exe stage1
      - run: go test ./...
  macos:
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
      - run: make stage3
      - run: make test
