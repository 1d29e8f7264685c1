#if __has_include(<catch2/catch_session.hpp>)
#include <catch2/catch_session.hpp>

int main(int argc, char* argv[]) { return Catch::Session().run(argc, argv); }
#else
#define CATCH_CONFIG_MAIN
#include <catch2/catch.hpp>
#endif

void enter_source_folder();

// Before the constants of the tests, which may read files.
[[gnu::constructor(101)]] static void prepare_tests() { enter_source_folder(); }
