name: logquake
description: Find data loss and duplicates in a Kafka pipeline or service, by simulation
inputs:
  command:
    description: hunt, or test, which starts the project's own programs as with --allow-programs
    default: hunt
  scenario:
    description: A scenario file or a built-in scenario, by default logquake.toml. For test, a project's folder or a scenario file, by default the current folder
    default: ''
  forbid:
    description: For hunt, the harms that fail the step besides lost or wrong data, such as duplicates,reordering
    default: ''
  allow:
    description: For hunt, the lost or wrong data that is intended, such as kafka.acks-1:topic=metrics
    default: ''
  seeds:
    description: The range of seeds, by default 1..200 for hunt and 1..3 for test
    default: ''
  out:
    description: The directory for the results
    default: logquake-results
  arguments:
    description: Further options of the command, one on each line and without quotes, such as --jobs 1
    default: ''
  program:
    description: The path of logquake. By default the release of the Action's tag is downloaded, or its source is built
    default: ''
runs:
  using: composite
  steps:
    - shell: bash
      run: '"$GITHUB_ACTION_PATH/packaging/action"'
      env:
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_SCENARIO: ${{ inputs.scenario }}
        INPUT_FORBID: ${{ inputs.forbid }}
        INPUT_ALLOW: ${{ inputs.allow }}
        INPUT_SEEDS: ${{ inputs.seeds }}
        INPUT_OUT: ${{ inputs.out }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_PROGRAM: ${{ inputs.program }}
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
        GH_TOKEN: ${{ github.token }}
