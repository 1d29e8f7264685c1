#include "node/persons/attestation/agreed_lists.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include <algorithm>
#include <cstring>

#include "core/assert.h"
#include "core/file.h"
#include "crypto/hash.h"

namespace baolian::node {
namespace {

constexpr std::string_view kListSuffix = ".agreed";
using PersonMark = FixedBytes<struct PersonMarkTag, 16>;

PersonMark mark_of(const Hash& key, const contracts::SubjectId& subject) {
  const Hash hash =
      crypto::hmac(key.view(), {as_bytes("person"), subject.audience.view(), subject.value.view()});
  return PersonMark::from(hash.view().first(PersonMark::kSize));
}

/// Hash of a part's content, without the time and the officer of its import.
Hash digest_of(const Hash& key, AgreedListHead head, BytesView marks) {
  head.taken_at = {};
  head.officer = {};
  return crypto::hmac(key.view(), {as_bytes("part"), encode(head), marks});
}

Error damaged_list(const std::string& path) {
  return fail(Errc::cannot_open, path +
                                     " is damaged or of another node; restore it, or remove it and "
                                     "read the list in again");
}

}  // namespace

/// A file mapped into memory; the system may drop its pages and read them again.
class AgreedLists::Part {
 public:
  static Result<std::shared_ptr<const Part>> open(const std::string& path, const Hash& key) {
    const files::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    const int fd = file.value();
    struct stat info {};
    if (fd < 0 || ::fstat(fd, &info) != 0) return fail(Errc::io_failed, "cannot open " + path);
    const auto size = static_cast<std::size_t>(info.st_size);
    void* const data = size == 0 ? MAP_FAILED : ::mmap(nullptr, size, PROT_READ, MAP_SHARED, fd, 0);
    if (data == MAP_FAILED) return damaged_list(path);
    std::shared_ptr<Part> out(new Part(static_cast<const std::uint8_t*>(data), size));
    if (!out->read(key)) return damaged_list(path);
    return std::shared_ptr<const Part>(std::move(out));
  }
  ~Part() { ::munmap(const_cast<std::uint8_t*>(data_), size_); }
  Part(const Part&) = delete;
  Part& operator=(const Part&) = delete;

  const AgreedListHead& head() const { return head_; }
  /// Marks are spread evenly, so their value tells their place. A bisection would touch four times
  /// as many of them, in each of a city's parts and for each person.
  bool has(const PersonMark& mark) const {
    const auto count = std::int64_t{head_.persons};
    const auto even_place = [count](const std::uint8_t* bytes) {
      return (std::int64_t{bytes[0]} << 16 | std::int64_t{bytes[1]} << 8 | bytes[2]) * count >> 24;
    };
    const std::int64_t wanted = even_place(mark.bytes.data());
    std::int64_t low = 0;
    std::int64_t high = count;
    for (std::int64_t at = wanted; low < high;) {
      at = std::clamp(at, low, high - 1);
      const std::uint8_t* const found =
          marks_.data() + static_cast<std::size_t>(at) * PersonMark::kSize;
      const int order = std::memcmp(found, mark.bytes.data(), PersonMark::kSize);
      if (order == 0) return true;
      if (order < 0) {
        low = at + 1;
      } else {
        high = at;
      }
      at += wanted - even_place(found);
    }
    return false;
  }

 private:
  Part(const std::uint8_t* data, std::size_t size) : data_(data), size_(size) {}

  bool read(const Hash& key) {
    constexpr std::size_t kLength = sizeof(std::uint32_t);
    if (size_ < kLength + Hash::kSize) return false;
    const BytesView sealed(data_, size_ - Hash::kSize);
    const Hash seal = crypto::hmac(key.view(), {as_bytes("file"), sealed});
    if (std::memcmp(seal.bytes.data(), data_ + sealed.size(), Hash::kSize) != 0) return false;
    std::uint32_t head_size = 0;
    if (!Decoder(sealed).integer(head_size) || head_size > sealed.size() - kLength) return false;
    auto head = decode<AgreedListHead>(sealed.subspan(kLength, head_size));
    if (!head) return false;
    head_ = *std::move(head);
    marks_ = sealed.subspan(kLength + head_size);
    return marks_.size() == std::size_t{head_.persons} * PersonMark::kSize;
  }

  const std::uint8_t* const data_;
  const std::size_t size_;
  AgreedListHead head_;
  BytesView marks_;
};

Result<std::unique_ptr<AgreedLists>> AgreedLists::open(const std::string& directory,
                                                       const vault::StorageKeys& key) {
  TRY(files::make_directory(directory));
  TRY(files::sync_directory(directory + "/.."));
  TRY(files::sweep_temporaries(directory));
  const Hash subkey = key.hash_key(vault::HashKey::agreed_lists);
  std::unique_ptr<AgreedLists> out(new AgreedLists(directory, subkey));
  TRY(const std::vector<std::string> names, files::names_in(directory, kListSuffix));
  for (const auto& name : names) TRY(out->load(name));
  return out;
}

Result<void> AgreedLists::load(const std::string& name) {
  TRY(std::shared_ptr<const Part> part,
      Part::open(directory_ + "/" + name + std::string(kListSuffix), key_));
  const std::lock_guard lock(mutex_);
  parts_.push_back(std::move(part));
  return ok();
}

Result<std::size_t> AgreedLists::add(AgreedListHead head,
                                     const std::vector<contracts::SubjectId>& subjects) {
  ASSERT(!subjects.empty() && subjects.size() <= kPersonsOfPartMax);
  std::vector<PersonMark> marks;
  marks.reserve(subjects.size());
  for (const auto& subject : subjects) marks.push_back(mark_of(key_, subject));
  std::sort(marks.begin(), marks.end());
  marks.erase(std::unique(marks.begin(), marks.end()), marks.end());
  head.persons = static_cast<std::uint32_t>(marks.size());
  Bytes persons;
  persons.reserve(marks.size() * PersonMark::kSize);
  for (const auto& mark : marks) append(persons, mark.view());

  const Bytes encoded = encode(head);
  Bytes file;
  Encoder(file).integer(static_cast<std::uint32_t>(encoded.size()));
  append(file, encoded);
  append(file, persons);
  append(file, crypto::hmac(key_.view(), {as_bytes("file"), file}).view());
  const std::string name = digest_of(key_, head, persons).hex();
  const auto created = files::create_file(directory_ + "/" + name + std::string(kListSuffix), file);
  if (!created && created.error().code != Errc::already_exists) return created.error();
  if (created) TRY(load(name));
  return marks.size();
}

std::vector<AgreedListHead> AgreedLists::heads(const contracts::SubjectId& subject,
                                               const InstitutionId& grantee) const {
  std::vector<std::shared_ptr<const Part>> parts;
  {
    const std::lock_guard lock(mutex_);
    parts = parts_;
  }
  const PersonMark mark = mark_of(key_, subject);
  std::vector<AgreedListHead> out;
  for (const auto& part : parts) {
    if (part->head().scope.grantee == grantee && part->has(mark)) out.push_back(part->head());
  }
  return out;
}

std::vector<PersonEvidence> evidence_of(const std::vector<AgreedListHead>& lists,
                                        const contracts::SubjectId& subject,
                                        const InstitutionId& attestor) {
  TimeMs first_undated{UINT64_MAX};
  for (const AgreedListHead& head : lists) {
    if (head.agreed_at.value == 0) first_undated = std::min(first_undated, head.taken_at);
  }
  std::vector<PersonEvidence> out;
  for (const AgreedListHead& head : lists) {
    out.push_back({EvidenceKind::agreed_list, AttestedAct::consent, subject, contracts::Giver::self,
                   attestor, head.scope,
                   head.agreed_at.value == 0 ? first_undated : head.agreed_at});
  }
  return out;
}

}  // namespace baolian::node
