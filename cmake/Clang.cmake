# The toolchain of the presets that need Clang. It uses the standard library of the default GCC, wherever that is installed.
set(CMAKE_CXX_COMPILER clang++-22)
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH ${libgcc} libgcc)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
list(APPEND CMAKE_CXX_COMPILER --gcc-install-dir=${gcc_folder})
