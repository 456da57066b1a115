hunt:
  image: {name: registry.example.com/logquake, entrypoint: [""]}
  parallel: 4
  script:
    - logquake hunt logquake.toml --seeds 1..2000 --shard $((CI_NODE_INDEX - 1))/$CI_NODE_TOTAL --out results
  artifacts:
    when: always
    paths: ["results/**/*.html"]
    reports: {junit: results/junit.xml}
