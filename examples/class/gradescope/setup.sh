#!/usr/bin/env bash
# Zip this file with run_autograder, homework.json, rules.js and the result of "npm pack".
# The tests in homework.json set "memory" to 256, to fit into a container of 768 MB.
set -euo pipefail
curl -fsSL https://deb.nodesource.com/setup_22.x | bash -
apt-get install --yes nodejs python3
npm install --global /autograder/source/sameview-*.tgz
