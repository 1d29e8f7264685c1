baolian_library(access_log
  PUBLIC baolian::core baolian::contracts
  PRIVATE baolian::crypto baolian::fhir baolian::input pugixml::pugixml)
