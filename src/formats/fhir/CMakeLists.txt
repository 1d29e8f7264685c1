baolian_library(fhir
  PUBLIC baolian::core baolian::crypto baolian::contracts baolian::adjudication baolian::vault
  PRIVATE nlohmann_json::nlohmann_json pugixml::pugixml fmt::fmt)
