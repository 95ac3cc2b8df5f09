name: Grade chains of executions
description: Holds the answers in a repository against an assignment, and marks what is wrong.
inputs:
  assignment:
    description: The assignment, as "sameview schema assignment" describes it
    default: homework.json
  answers:
    description: The folder with the answers
    default: .
  hints:
    description: "What students are told: all, few or none (default: as the assignment says)"
    default: ""
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 24
        package-manager-cache: false
    - name: Build sameview
      shell: bash
      working-directory: ${{ github.action_path }}
      run: test -d dist || { npm ci --ignore-scripts --no-audit --no-fund && npm run build:code; }
    - name: Grade the answers
      shell: bash
      env:
        ASSIGNMENT: ${{ inputs.assignment }}
        ANSWERS: ${{ inputs.answers }}
        HINTS: ${{ inputs.hints }}
      run: |
        feedback=$(mktemp -d)
        verdict=0
        node "$GITHUB_ACTION_PATH/bin/sameview.js" grade "$ASSIGNMENT" "$ANSWERS" \
          ${HINTS:+--hints "$HINTS"} --feedback "$feedback" --reporter github || verdict=$?
        cat "$feedback"/*.md >>"$GITHUB_STEP_SUMMARY" || true
        exit "$verdict"
