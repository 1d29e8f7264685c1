# Fetches the console's libraries if they have changed, and builds it into BUILD. A node also runs without the console, so
# a machine without npm or without a registry only gets a warning.
set(web ${CMAKE_CURRENT_LIST_DIR})

macro(go_on_without_console why)
  file(REMOVE_RECURSE ${BUILD}/share/baolian/console)
  message(WARNING "The programs are built without the console: ${why}.")
  return()
endmacro()

find_program(npm npm)
if(NOT npm)
  go_on_without_console("npm is not installed")
endif()

# All build folders share node_modules.
file(LOCK ${web}/generated/npm.lock)
file(SHA256 ${web}/package-lock.json wanted)
if(NOT EXISTS ${web}/node_modules/.installed-${wanted})
  execute_process(COMMAND ${npm} ci --ignore-scripts --include=dev WORKING_DIRECTORY ${web} RESULT_VARIABLE failed)
  if(failed)
    go_on_without_console("npm could not fetch its libraries; the lines above say why")
  endif()
  file(TOUCH ${web}/node_modules/.installed-${wanted})
endif()
execute_process(COMMAND node ${web}/build.mjs ${BUILD} COMMAND_ERROR_IS_FATAL ANY)
