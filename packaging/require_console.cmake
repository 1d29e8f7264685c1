# Run by cpack. An installation from source may lack the console; the package may not.
if(NOT EXISTS ${CPACK_TEMPORARY_DIRECTORY}/usr/share/baolian/console/index.html)
  message(FATAL_ERROR "The package needs the console. Install npm and build the target `console`.")
endif()
