# BAOLIAN_PRECOMPILE reads cmake/precompiled.h once for the libraries and programs, and keeps the templates that it
# instantiates. It needs Clang. The release and ASan builds do without: ccache shares such objects with no other clone, and
# the compiler would not see a missing #include.
option(BAOLIAN_PRECOMPILE "Compile the most used headers once (Clang)" OFF)

if(BAOLIAN_PRECOMPILE)
  file(CONFIGURE OUTPUT headers.cpp CONTENT "")
  add_library(baolian_headers OBJECT ${CMAKE_BINARY_DIR}/headers.cpp)
  target_include_directories(baolian_headers PRIVATE src)
  target_link_libraries(baolian_headers PRIVATE baolian_options fmt::fmt nlohmann_json::nlohmann_json spdlog::spdlog)
  target_precompile_headers(baolian_headers PRIVATE ${CMAKE_CURRENT_LIST_DIR}/precompiled.h)
  # A header from ccache must not be refused for the times of its files.
  target_compile_options(baolian_options INTERFACE "SHELL:-Xclang -fno-pch-timestamp")
  if(BAOLIAN_BUILD_PROGRAMS)
    # The headers' inline functions go into one object instead of every object that calls them. That object needs all
    # libraries, so every program and test links them all.
    target_compile_options(baolian_headers PRIVATE -fpch-codegen "SHELL:-Xclang -building-pch-with-obj")
    target_link_libraries(baolian_headers INTERFACE baolian::node)
    # Some unused inline functions of libstdc++ call symbols that it does not export. The linker must drop them.
    target_link_options(baolian_headers INTERFACE LINKER:--gc-sections)
  endif()
endif()

# Every executable that links one of our libraries needs this.
function(baolian_link_precompiled target)
  if(BAOLIAN_PRECOMPILE AND BAOLIAN_BUILD_PROGRAMS)
    target_link_libraries(${target} PRIVATE baolian_headers)
  endif()
endfunction()

function(baolian_precompile target)
  # The network library gains little, because its time goes into Asio. It uses the other core while the header is compiled.
  if(BAOLIAN_PRECOMPILE AND NOT target STREQUAL baolian_net)
    target_precompile_headers(${target} REUSE_FROM baolian_headers)
  endif()
endfunction()
