name: Verify proofs, replay scenarios or grade answers
description: Verifies proofs, replays a folder of scenarios, or grades the answers to an assignment, and annotates mistakes.
inputs:
  verify:
    description: The files or folders of proofs to verify, one per line, instead of grading
    default: ""
  "n":
    description: "With verify, the number of processes or a range such as 3..8 (default: each proof's own)"
    default: ""
  f:
    description: "With verify, the maximum number of failures or a range (default: each proof's own)"
    default: ""
  failures:
    description: With verify, the failure model, as for --failures
    default: ""
  scenarios:
    description: A folder of scenarios to replay, instead of grading
    default: ""
  forbid-unchecked:
    description: With scenarios, set to false to only list the proofs and expectations that no scenario checks
    default: "true"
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
    - name: Reject inputs without effect
      shell: bash
      env:
        PROOFS: ${{ inputs.verify }}
        PROCESSES: ${{ inputs.n }}
        MAX_FAILURES: ${{ inputs.f }}
        FAILURE_MODEL: ${{ inputs.failures }}
        SCENARIOS: ${{ inputs.scenarios }}
        FORBID_UNCHECKED: ${{ inputs.forbid-unchecked }}
        ASSIGNMENT: ${{ inputs.assignment }}
        ANSWERS: ${{ inputs.answers }}
        SINGLE: ${{ inputs.single }}
        HINTS: ${{ inputs.hints }}
        TRUST: ${{ inputs.trust }}
      run: bash "$GITHUB_ACTION_PATH/tools/action/check-inputs.sh"
    - name: Replay the scenarios
      if: inputs.scenarios != ''
      shell: bash
      env:
        SCENARIOS: ${{ inputs.scenarios }}
        ALLOW_UNCHECKED: ${{ inputs.forbid-unchecked == 'false' && '--no-forbid-unchecked' || '' }}
        TRUST: ${{ inputs.trust == 'true' && '--trust' || '' }}
      run: |
        # A bare word could be the name of bundled scenarios.
        [[ $SCENARIOS == /* || $SCENARIOS == ?:* ]] || SCENARIOS=./$SCENARIOS
        node "$GITHUB_ACTION_PATH/bin/sameview.js" scenarios "$SCENARIOS" \
          ${ALLOW_UNCHECKED:+--no-forbid-unchecked} ${TRUST:+--trust} --reporter github
    - name: Verify the proofs
      if: inputs.verify != ''
      shell: bash
      env:
        PROOFS: ${{ inputs.verify }}
        PROCESSES: ${{ inputs.n }}
        MAX_FAILURES: ${{ inputs.f }}
        FAILURE_MODEL: ${{ inputs.failures }}
      run: |
        paths=()
        while read -r path; do [[ -z $path ]] || paths+=("$path"); done <<<"$PROOFS"
        node "$GITHUB_ACTION_PATH/bin/sameview.js" verify --reporter github \
          ${PROCESSES:+-n "$PROCESSES"} ${MAX_FAILURES:+-f "$MAX_FAILURES"} \
          ${FAILURE_MODEL:+--failures "$FAILURE_MODEL"} -- "${paths[@]}"
    - name: Grade the answers
      if: inputs.scenarios == '' && inputs.verify == ''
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
        node "$GITHUB_ACTION_PATH/node_modules/jiti/lib/jiti-cli.mjs" \
          "$GITHUB_ACTION_PATH/tools/action/main.ts" "$feedback" "$GITHUB_STEP_SUMMARY" || true
        exit "$verdict"
