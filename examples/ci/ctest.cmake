foreach(index RANGE 0 3)
  add_test(NAME hunt.mine.${index} COMMAND logquake hunt ${CMAKE_SOURCE_DIR}/mine.toml --seeds 1..400 --jobs 1
    --shard ${index}/4 --out ${CMAKE_BINARY_DIR}/hunt-${index})
endforeach()
