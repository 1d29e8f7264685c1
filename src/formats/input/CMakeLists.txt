pkg_check_modules(UCHARDET REQUIRED uchardet)
baolian_library(input
  PUBLIC baolian::core baolian::contracts baolian::adjudication baolian::fhir baolian::risk
  PRIVATE nlohmann_json::nlohmann_json fmt::fmt PkgConfig::ZIP PkgConfig::EXPAT ${XLSXWRITER_LIBRARY}
          ${UCHARDET_LINK_LIBRARIES})

foreach(name default beds)
  file(READ ${PROJECT_SOURCE_DIR}/examples/risk/${name}.json risk_${name})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/examples/risk/${name}.json)
endforeach()
configure_file(risk/default_rules.cpp.in default_rules.cpp @ONLY)
file(READ lists/synonyms.txt synonyms)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS lists/synonyms.txt)
configure_file(lists/synonyms_text.cpp.in synonyms_text.cpp @ONLY)
target_sources(baolian_input PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/default_rules.cpp
                                     ${CMAKE_CURRENT_BINARY_DIR}/synonyms_text.cpp)
