# A change gets the tier ci. The rest run every week, or by hand, each with its own result.
name: Tests
on:
  push: { branches: [main] }
  pull_request:
  schedule: [{ cron: "17 2 * * 1" }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request') && '["ci"]'
          || '["ci", "full --shard 1/8", "full --shard 2/8", "full --shard 3/8", "full --shard 4/8",
          "full --shard 5/8", "full --shard 6/8", "full --shard 7/8", "full --shard 8/8",
          "servers", "browsers", "orca", "wine", "pythons", "seeds", "presses", "release"]') }}
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    # As root on Debian, the tests install the programs that they need.
    container:
      # On Python 3.15, the wheels of orjson need a newer glibc than Debian 12 has.
      image: python:3.11-${{ matrix.command == 'pythons' && 'trixie' || 'bookworm' }}
      options: --init --shm-size=1g
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory '*'
      - if: matrix.command == 'wine' || matrix.command == 'pythons'
        uses: mamba-org/setup-micromamba@v2
      - run: .ci/run ${{ matrix.command }}
