# What an administrator needs to run a node, for `cmake --install` and for the Debian package.
include(GNUInstallDirs)
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)

install(TARGETS baoliand baolian)

# Debian's C++ runtime is older than GCC 16, so the programs bring their own.
set_target_properties(baoliand baolian PROPERTIES INSTALL_RPATH $ORIGIN/../lib/baolian)
foreach(library libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND g++ -print-file-name=${library} OUTPUT_VARIABLE file OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH ${file} file)
  install(FILES ${file} DESTINATION lib/baolian RENAME ${library})
  install(CODE "
    execute_process(COMMAND \"${CMAKE_STRIP}\" --strip-unneeded \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/lib/baolian/${library}\"
                    COMMAND_ERROR_IS_FATAL ANY)")
endforeach()

# The programs know their commands and options best, so their manuals are made from their --help.
# This happens when they are installed: a build is then complete with the programs alone.
set(manuals ${CMAKE_CURRENT_BINARY_DIR}/manuals)
install(CODE "
  execute_process(
    COMMAND \"${Python3_EXECUTABLE}\" -B \"${CMAKE_CURRENT_SOURCE_DIR}/manuals.py\" --output \"${manuals}\"
            --documents \"\${CMAKE_INSTALL_PREFIX}/share/doc/baolian\"
            \"$<TARGET_FILE:baoliand>\" \"$<TARGET_FILE:baolian>\"
    COMMAND_ERROR_IS_FATAL ANY)")
install(FILES ${manuals}/baolian.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES ${manuals}/baoliand.8.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man8)
install(FILES ${manuals}/baolian ${manuals}/baoliand DESTINATION share/bash-completion/completions)
install(FILES ${manuals}/_baolian DESTINATION share/zsh/vendor-completions)

# The services name the folder of the programs, which is known only now.
foreach(unit baoliand.service baolian-backup.service)
  install(CODE "
    configure_file(\"${CMAKE_CURRENT_SOURCE_DIR}/${unit}.in\" \"${CMAKE_CURRENT_BINARY_DIR}/${unit}\" @ONLY)")
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${unit} DESTINATION lib/systemd/system)
endforeach()
install(FILES baolian-backup.timer DESTINATION lib/systemd/system)
install(FILES sysusers.conf DESTINATION lib/sysusers.d RENAME baolian.conf)
install(FILES tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME baolian.conf)

# In the layout of the source directory, so that links between pages work.
set(documents share/doc/baolian)
install(FILES ${CMAKE_SOURCE_DIR}/README.md ${CMAKE_SOURCE_DIR}/README.zh.md ${CMAKE_SOURCE_DIR}/CHANGELOG.md
        DESTINATION ${documents})
install(FILES ${CMAKE_SOURCE_DIR}/LICENSE DESTINATION ${documents})
install(DIRECTORY ${CMAKE_SOURCE_DIR}/docs ${CMAKE_SOURCE_DIR}/examples DESTINATION ${documents})
install(FILES node.toml DESTINATION ${documents}/examples)
install(DIRECTORY prometheus DESTINATION ${documents}/packaging OPTIONAL PATTERN *-test.yml EXCLUDE)
install(CODE "
  execute_process(
    COMMAND \"${Python3_EXECUTABLE}\" -B \"${CMAKE_CURRENT_SOURCE_DIR}/documents.py\"
            \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${documents}\"
    COMMAND_ERROR_IS_FATAL ANY)")

include(${CMAKE_CURRENT_SOURCE_DIR}/debian.cmake)
