name: Raft labs
description: Grades a Raft, writes the step summary, and returns the result for GitHub Classroom.
inputs:
  folder:
    description: The folder that contains raft.ts.
    default: skeleton
  labs:
    description: The labs to grade, such as "2A 2B".
    default: 2A
  salt:
    description: A word that selects other seeds than the students have. Use a secret.
    default: ""
outputs:
  result:
    description: The input of autograding-grading-reporter, in base64.
    value: ${{ steps.grade.outputs.result }}
  points:
    description: The earned points.
    value: ${{ steps.grade.outputs.points }}
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v4
      with:
        node-version: 20
    - name: Install
      shell: bash
      run: npm ci --omit=dev
      working-directory: ${{ github.action_path }}/../..
    - name: Grade
      id: grade
      shell: bash
      working-directory: ${{ github.action_path }}/../..
      env:
        FOLDER: ${{ github.workspace }}/${{ inputs.folder }}
        LABS: ${{ inputs.labs }}
        SALT: ${{ inputs.salt }}
      run: |
        grade="$RUNNER_TEMP/grade.json"
        [ -z "$SALT" ] || export RAFT_LAB_SALT="$SALT"
        # The output quotes the submission, whose lines must not be commands for the runner.
        end="$(node -p 'crypto.randomUUID()')"
        echo "::stop-commands::$end"
        # Students can read this log. With a salt, it must not show failures and their seeds.
        if [ -z "$SALT" ]; then exec 3>&1; else exec 3> /dev/null; fi
        # Exit code 1 means lost points. Only a submission that cannot be graded fails the step.
        npx raft-lab grade "$FOLDER" --json "$grade" --lab $LABS >&3 || [ $? -eq 1 ] || exit 2
        echo "::$end::"
        npx raft-lab convert "$grade" --to step-summary >> "$GITHUB_STEP_SUMMARY"
        # Variables, because a command that fails within echo does not fail the step.
        result="$(npx raft-lab convert "$grade" --to github-classroom)"
        points="$(node -p 'JSON.parse(require("fs").readFileSync(process.argv[1], "utf8")).earned' "$grade")"
        echo "result=$result" >> "$GITHUB_OUTPUT"
        echo "points=$points" >> "$GITHUB_OUTPUT"
