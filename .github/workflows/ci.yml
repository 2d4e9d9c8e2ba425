name: ci
on: [push, pull_request]
jobs:
  ci:
    runs-on: ubuntu-24.04 # its redis-server package is Redis 7.0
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
  current-redis:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      REDIS_VERSION: 8.8.0
      REQUIRE_REDIS: 1
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
      # The tests start and kill their own servers, so they need the program rather than a service container.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Install Redis
        run: |
          micromamba create -y -p "$RUNNER_TEMP/redis" -c conda-forge "redis-server==$REDIS_VERSION"
          echo "$RUNNER_TEMP/redis/bin" >> "$GITHUB_PATH"
      - name: Check the version
        run: |
          redis-server --version
          redis-server --version | grep -qF "Redis server v=$REDIS_VERSION "
      - run: make test-redis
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
