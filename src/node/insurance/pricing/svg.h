/// What all charts consist of.
#pragma once

#include <string>
#include <string_view>

namespace baolian::node::pricing {

std::string svg_file(double width, double height, std::string_view elements);
std::string svg_text(double x, double y, std::string_view text, const char* anchor = "start",
                     int size = 13);
/// A horizontal line with its number on the left.
std::string svg_grid_line(double x, double y, double width, std::string_view number, bool is_base);

}  // namespace baolian::node::pricing
