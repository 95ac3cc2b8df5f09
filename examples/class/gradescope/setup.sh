#!/usr/bin/env bash
# Zip this file with run_autograder, homework.json, rules.js and the result of "npm pack".
set -euo pipefail
curl -fsSL https://deb.nodesource.com/setup_22.x | bash -
apt-get install --yes nodejs python3
npm install --global /autograder/source/sameview-*.tgz
