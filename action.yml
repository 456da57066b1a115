name: logquake
description: Hunt for data loss and duplicates in a simulated Kafka pipeline
inputs:
  scenario:
    description: A scenario file, or the name of a built-in scenario
    default: logquake.toml
  forbid:
    description: Harms that fail the step although the configuration allows them, such as loss,duplicates
    default: loss
  seeds:
    description: The range of seeds
    default: 1..200
  out:
    description: The directory for the results
    default: logquake-results
  arguments:
    description: Further arguments of `logquake hunt`, one on each line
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
        INPUT_SCENARIO: ${{ inputs.scenario }}
        INPUT_FORBID: ${{ inputs.forbid }}
        INPUT_SEEDS: ${{ inputs.seeds }}
        INPUT_OUT: ${{ inputs.out }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_PROGRAM: ${{ inputs.program }}
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
        GH_TOKEN: ${{ github.token }}
