// How Lines packs a line: numbers in groups of seven bits, texts behind their lengths.
#include "formats/access_log/log.h"

namespace baolian::access_log {
namespace {

void pack_number(std::string& out, std::uint64_t number) {
  for (; number >= 0x80; number >>= 7) out.push_back(static_cast<char>(number | 0x80));
  out.push_back(static_cast<char>(number));
}

void pack_texts(std::string& out, std::initializer_list<std::string_view> texts) {
  for (const std::string_view text : texts) {
    pack_number(out, text.size());
    out.append(text);
  }
}

std::uint64_t unpack_number(const char*& in) {
  std::uint64_t out = 0;
  for (unsigned shift = 0;; shift += 7) {
    const auto byte = static_cast<std::uint8_t>(*in++);
    out |= std::uint64_t{byte & 0x7FU} << shift;
    if (byte < 0x80) return out;
  }
}

std::string_view unpack_text(const char*& in) {
  const std::size_t size = unpack_number(in);
  return {std::exchange(in, in + size), size};
}

}  // namespace

Lines::Start Lines::pack(const Line& line) {
  constexpr std::size_t kBlockBytes = 64 * 1024;
  // Fails to compile when Line gets a member that would be lost here.
  const auto& [place, text, number, event, time, login, is_program, kind, patients, origin,
               defect] = line;
  std::string bytes;
  pack_number(bytes, patients.size());
  for (const Patient& one : patients) pack_texts(bytes, {one.id, one.number});
  pack_texts(bytes, {text, number, login, defect, as_text(event.view())});
  pack_number(bytes, place);
  pack_number(bytes, time ? 1 : 0);
  if (time) pack_number(bytes, time->value);
  pack_number(bytes, is_program ? 1 : 0);
  pack_number(bytes, static_cast<std::uint64_t>(kind));
  if (origin) origins_.push_back(origin);
  pack_number(bytes, origin ? origins_.size() : 0);
  if (blocks_.empty() || blocks_.back().size() + bytes.size() > kBlockBytes)
    blocks_.emplace_back().reserve(std::max(kBlockBytes, bytes.size()));
  const Start out{static_cast<std::uint32_t>(blocks_.size() - 1),
                  static_cast<std::uint32_t>(blocks_.back().size())};
  blocks_.back().append(bytes);
  return out;
}

const char* Lines::packed(std::size_t index) const {
  const Start start = starts_.at(index);
  return blocks_[start.block].data() + start.offset;
}

Line Lines::at(std::size_t index) const {
  const char* in = packed(index);
  Line out;
  out.patients.resize(unpack_number(in));
  for (Patient& one : out.patients) {
    one.id = unpack_text(in);
    one.number = unpack_text(in);
  }
  for (std::string* text : {&out.text, &out.number, &out.login, &out.defect})
    *text = unpack_text(in);
  out.event = Hash::from(as_bytes(unpack_text(in)));
  out.place = unpack_number(in);
  if (unpack_number(in) != 0) out.time = TimeMs{unpack_number(in)};
  out.is_program = unpack_number(in) != 0;
  out.kind = static_cast<Kind>(unpack_number(in));
  if (const std::size_t origin = unpack_number(in); origin != 0) out.origin = origins_[origin - 1];
  return out;
}

}  // namespace baolian::access_log
