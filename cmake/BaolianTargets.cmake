# baolian_library(<folder> SOURCES ... HEADERS ... [PUBLIC ...] [PRIVATE ...]): the one static library of src/<folder>.
# baolian_test(<name> LABEL <unit|scenario|sim|e2e> SOURCES ... [ALONE ...] LINK ...): one Catch2 program, one ctest.
# BAOLIAN_UNITY compiles the files after ALONE by themselves: their helpers have names that other files use too.
# File lists are explicit. Warnings apply to our code only: outside libraries come in as SYSTEM.

add_library(baolian_options INTERFACE)
target_compile_options(baolian_options INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor -Wold-style-cast
  -Woverloaded-virtual -Wimplicit-fallthrough
  # Clang does not count `this` in a fold over no fields, nor what a template may use of a type.
  $<$<CXX_COMPILER_ID:Clang>:-Wno-unused-lambda-capture -Wno-unused-const-variable -Wno-unused-function>
  $<$<CXX_COMPILER_ID:Clang>:-Wno-c2y-extensions>  # __COUNTER__ in the macros of Catch2
  $<$<CXX_COMPILER_ID:Clang>:-Werror=thread-safety>  # core/mutex.h
  # GCC takes the empty alternatives of std::variant and std::optional for values that are read.
  $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
# Assertions name files by their path in the project, so that each clone compiles the same objects.
target_compile_options(baolian_options INTERFACE -fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=)
if(BAOLIAN_WARNINGS_AS_ERRORS)
  target_compile_options(baolian_options INTERFACE -Werror)
endif()
if(BAOLIAN_SANITIZE)
  target_compile_options(baolian_options INTERFACE
    -fsanitize=${BAOLIAN_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  target_link_options(baolian_options INTERFACE -fsanitize=${BAOLIAN_SANITIZE})
  if(BAOLIAN_SANITIZE MATCHES "undefined")
    # These four double the time of every translation unit. ASan sees a null or wild pointer as well, x86 forgives
    # alignment, and nothing here casts down a hierarchy.
    target_compile_options(baolian_options INTERFACE -fno-sanitize=null,alignment,object-size,vptr)
  endif()
endif()
if(BAOLIAN_SEEDED_BUGS)
  # The table of bugs in core/seeded_bug.h, one chosen at run time. Never in what is deployed.
  target_compile_definitions(baolian_options INTERFACE BAOLIAN_SEEDED_BUGS)
endif()
if(BAOLIAN_FUZZ)
  # Counts branches for libFuzzer in everything of ours; the programs link -fsanitize=fuzzer themselves.
  target_compile_options(baolian_options INTERFACE -fsanitize=fuzzer-no-link)
endif()
if(BAOLIAN_COVERAGE)
  # Absolute paths, so that the counts of all folders and of headers add up by file.
  target_compile_options(baolian_options INTERFACE --coverage -fprofile-abs-path)
  target_link_options(baolian_options INTERFACE --coverage)
endif()
if(BAOLIAN_TIDY)
  find_program(BAOLIAN_CLANG_TIDY clang-tidy-22 REQUIRED)
  set(CMAKE_CXX_CLANG_TIDY ${BAOLIAN_CLANG_TIDY})
endif()

find_program(BAOLIAN_MOLD mold)
if(BAOLIAN_MOLD)
  set(CMAKE_LINKER_TYPE MOLD)
endif()
# Only a new build folder looks for it. tools/test.sh installs it later, and another command line would compile everything again.
if(NOT DEFINED BAOLIAN_CCACHE)
  find_program(BAOLIAN_CCACHE ccache)
endif()
if(BAOLIAN_CCACHE)
  # Paths below the project are hashed as relative ones: a clone in another directory finds what the first one compiled.
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1
      CCACHE_COMPILERCHECK=string:${CMAKE_CXX_COMPILER_ID}-${CMAKE_CXX_COMPILER_VERSION} CCACHE_SLOPPINESS=pch_defines,time_macros ${BAOLIAN_CCACHE})
endif()

# Reading headers is most of a build. Up to 20 files of a folder, or 30 of a subject of the node, are one unit:
# a faster cold build, for a little more after a change of one file.
# Their helpers in anonymous namespaces must then differ in name or signature.
option(BAOLIAN_UNITY "Compile several source files of a folder together" OFF)

function(baolian_unity target)
  if(NOT BAOLIAN_UNITY)
    return()
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  foreach(source IN LISTS sources)
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    cmake_path(GET source PARENT_PATH folder)
    file(RELATIVE_PATH folder ${CMAKE_SOURCE_DIR} ${folder})
    string(REGEX REPLACE "^(src/node/[a-z]+|src/sim|tools/cli|tests/node)/.*" "\\1" folder ${folder})
    string(MAKE_C_IDENTIFIER ${folder} folder)
    if(target STREQUAL baolian_node)
      math(EXPR batch "0${count_${folder}} / 30")
    else()
      math(EXPR batch "0${count_${folder}} / 20")
    endif()
    math(EXPR count_${folder} "0${count_${folder}} + 1")
    set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES UNITY_GROUP ${folder}_${batch})
  endforeach()
  # Members of anonymous types are of one file; the warning takes the files of a batch for headers.
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endfunction()

# baolian_library(name [WITHOUT subfolder] PUBLIC ... PRIVATE ...): of all source files in the folder and below it.
function(baolian_library name)
  cmake_parse_arguments(ARG "" "WITHOUT" "PUBLIC;PRIVATE" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
  if(ARG_WITHOUT)
    file(GLOB_RECURSE left_out ${ARG_WITHOUT}/*.cpp)
    list(REMOVE_ITEM sources ${left_out})
  endif()
  add_library(baolian_${name} STATIC ${sources})
  add_library(baolian::${name} ALIAS baolian_${name})
  target_link_libraries(baolian_${name} PUBLIC ${ARG_PUBLIC} PRIVATE ${ARG_PRIVATE}
                        $<BUILD_INTERFACE:baolian_options>)
  baolian_unity(baolian_${name})
  baolian_precompile(baolian_${name})
  # Under sanitizers, the simulator and the engines compute for minutes: optimizing what they use costs half of the time
  # that it saves. A precompiled header fits only one level of optimization.
  if(BAOLIAN_SANITIZE AND NOT BAOLIAN_PRECOMPILE AND name MATCHES "^(core|crypto|consensus|engine_node|sim|replica|ledger)$")
    target_compile_options(baolian_${name} PRIVATE -O1)
  endif()
endfunction()

# Compiles a library or program with fewer optimizations, in a fifth less time. For code that mostly waits, or calls what
# the other libraries compute: no measurement of bench/ shows a difference.
function(baolian_light_optimization target)
  target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
endfunction()

# All that the labels script and e2e run, and what is installed.
add_custom_target(programs)

function(baolian_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE ${ARG_LINK} baolian_options)
  baolian_unity(${name})
  baolian_precompile(${name})
  baolian_link_precompiled(${name})
  add_dependencies(programs ${name})
endfunction()

# All that the labels unit, scenario, sim and fuzz-corpus run. Sanitizer builds make this and leave the CLI and the node
# program, which are slow to compile and run end to end only.
add_custom_target(test_programs)

function(baolian_test name)
  cmake_parse_arguments(ARG "" "LABEL;TIMEOUT" "SOURCES;ALONE;LINK" ${ARGN})
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 300)
  endif()
  if(BAOLIAN_SANITIZE OR CMAKE_CROSSCOMPILING)
    math(EXPR ARG_TIMEOUT "${ARG_TIMEOUT} * 4")
  endif()
  add_executable(${name} ${ARG_SOURCES} ${ARG_ALONE})
  add_dependencies(test_programs ${name})
  target_link_libraries(${name} PRIVATE ${ARG_LINK} baolian_test_support baolian_options)
  if(BAOLIAN_PRECOMPILE)
    target_precompile_headers(${name} REUSE_FROM baolian_test_support)
  else()
    target_compile_options(${name} PRIVATE "SHELL:-include support/catch.h")
  endif()
  baolian_link_precompiled(${name})
  baolian_unity(${name})
  set_source_files_properties(${ARG_ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  # Tests run once: a faster compiler is worth more than faster tests.
  target_compile_options(${name} PRIVATE -O0)
  add_test(NAME ${name} COMMAND ${name})
  set_tests_properties(${name} PROPERTIES LABELS ${ARG_LABEL} TIMEOUT ${ARG_TIMEOUT})
endfunction()
