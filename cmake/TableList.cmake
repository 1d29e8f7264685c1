# cmake -DFOLDER=src/node -DOUTPUT=FILE -P TableList.cmake: writes all_tables() of table_list.h from the declarations
# of tables below FOLDER. Fails if two tables have one number, or if it cannot read a declaration.
file(GLOB_RECURSE sources ${FOLDER}/*.h ${FOLDER}/*.cpp)
set(space "[ \n]*")
set(rows "")
foreach(source IN LISTS sources)
  file(READ ${source} text)
  string(REGEX MATCHALL "constexpr[^;(){}]*{[^;{}]*TableClass::[^;]*" declarations "${text}")
  foreach(declaration IN LISTS declarations)
    if(NOT declaration MATCHES "{${space}([0-9]+),${space}(\"[a-z0-9_]+\"),${space}(TableClass::[a-z]+)${space}}$")
      message(FATAL_ERROR "${source}: a table needs {NUMBER, \"name\", TableClass::CLASS}: ${declaration}")
    endif()
    if(CMAKE_MATCH_1 EQUAL 255 OR CMAKE_MATCH_1 GREATER 511)
      message(FATAL_ERROR "${source}: the number of ${CMAKE_MATCH_2} is not a TableNumber")
    endif()
    if(DEFINED name_of_${CMAKE_MATCH_1})
      message(FATAL_ERROR "${source}: ${CMAKE_MATCH_2} has the number of ${name_of_${CMAKE_MATCH_1}}")
    endif()
    set(name_of_${CMAKE_MATCH_1} ${CMAKE_MATCH_2})
    string(APPEND rows "      {${CMAKE_MATCH_1}, ${CMAKE_MATCH_2}, ${CMAKE_MATCH_3}},\n")
  endforeach()
endforeach()

# An unchanged list keeps its time, so nothing is compiled again.
file(CONFIGURE OUTPUT ${OUTPUT} @ONLY CONTENT [[
#include "node/runtime/store/table_list.h"

std::span<const baolian::node::TableInfo> baolian::node::all_tables() {
  static constexpr TableInfo kAll[] = {
@rows@  };
  return kAll;
}
]])
