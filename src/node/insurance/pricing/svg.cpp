#include "node/insurance/pricing/svg.h"

#include <fmt/format.h>

#include "formats/input/table.h"

namespace baolian::node::pricing {

std::string svg_file(double width, double height, std::string_view elements) {
  return fmt::format(
      "<svg xmlns='http://www.w3.org/2000/svg' width='{0:.0f}' height='{1:.0f}' "
      "viewBox='0 0 {0:.0f} {1:.0f}' font-family='sans-serif' fill='#222'>\n"
      "<rect width='100%' height='100%' fill='white'/>\n{2}</svg>\n",
      width, height, elements);
}

std::string svg_text(double x, double y, std::string_view text, const char* anchor, int size) {
  return fmt::format("<text x='{:.1f}' y='{:.1f}' text-anchor='{}' font-size='{}'>{}</text>\n", x,
                     y, anchor, size, input::markup_text(text));
}

std::string svg_grid_line(double x, double y, double width, std::string_view number, bool is_base) {
  return fmt::format("<path d='M{:.0f} {:.1f}h{:.0f}' stroke='{}'/>\n{}", x, y, width,
                     is_base ? "#222" : "#ddd", svg_text(x - 8, y + 4, number, "end"));
}

}  // namespace baolian::node::pricing
