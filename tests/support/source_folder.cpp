// The only file of the tests with an absolute path. So ccache shares the others between clones.
#include <filesystem>

void enter_source_folder() { std::filesystem::current_path(BAOLIAN_SOURCE_PATH); }
