#!/usr/bin/env bash
# Lints all Python files and type-checks the driver. Needs ruff and mypy. To fix the formatting:
#
#   ruff format --config tools/python/ruff.toml FILE
set -euo pipefail
cd "$(dirname "$0")/../.."

for check in check 'format --check'; do
  git ls-files -z '*.py' | xargs -0 ruff $check --no-cache --config tools/python/ruff.toml
done
mypy --strict --cache-dir node_modules/.cache/mypy src/topics/algorithms/isolation/external/sameview_driver
