name: Check scenarios or grade answers
description: Replays a folder of scenarios, or grades the answers to an assignment, and annotates mistakes.
inputs:
  scenarios:
    description: A folder of scenarios to replay with --strict, instead of grading
    default: ""
  assignment:
    description: The assignment file (see "sameview schema assignment")
    default: homework.json
  answers:
    description: The folder that contains the answers
    default: .
  single:
    description: Set to true if the folder is one student's work, and not a class
    default: "false"
  hints:
    description: "Feedback detail: all, few or none (default: the assignment's setting)"
    default: ""
  trust:
    description: Set to true to run the algorithms in the repository, which are not sandboxed
    default: "false"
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
      run: test -d dist || { npm ci --ignore-scripts --no-audit --no-fund && npm run build -- code pages; }
    - name: Replay the scenarios
      if: inputs.scenarios != ''
      shell: bash
      env:
        SCENARIOS: ${{ inputs.scenarios }}
        TRUST: ${{ inputs.trust == 'true' && '--trust' || '' }}
      run: |
        # A bare word could be the name of bundled scenarios.
        [[ $SCENARIOS == /* || $SCENARIOS == ?:* ]] || SCENARIOS=./$SCENARIOS
        node "$GITHUB_ACTION_PATH/bin/sameview.js" scenarios "$SCENARIOS" --strict \
          ${TRUST:+--trust} --reporter github
    - name: Grade the answers
      if: inputs.scenarios == ''
      shell: bash
      env:
        ASSIGNMENT: ${{ inputs.assignment }}
        ANSWERS: ${{ inputs.answers }}
        HINTS: ${{ inputs.hints }}
        SINGLE: ${{ inputs.single == 'true' && '--single' || '' }}
        TRUST: ${{ inputs.trust == 'true' && '--trust' || '' }}
      run: |
        feedback=$(mktemp -d)
        verdict=0
        node "$GITHUB_ACTION_PATH/bin/sameview.js" grade "$ASSIGNMENT" "$ANSWERS" \
          ${HINTS:+--hints "$HINTS"} ${SINGLE:+--single} ${TRUST:+--trust} \
          --feedback "$feedback" --reporter github || verdict=$?
        # A job summary cannot show the figures, and the reports draw the same executions as text.
        grep --no-filename --invert-match '^!\[' "$feedback"/*.md >>"$GITHUB_STEP_SUMMARY" || true
        exit "$verdict"
