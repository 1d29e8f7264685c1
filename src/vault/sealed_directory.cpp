#include "vault/sealed_directory.h"

#include "core/file.h"

namespace baolian::vault {
namespace {

constexpr std::string_view kSuffix = ".sealed";

}  // namespace

Result<SealedDirectory> SealedDirectory::open(std::string directory, std::string purpose,
                                              StorageKeys keys) {
  TRY(files::make_directory(directory));
  TRY(files::sync_directory(directory + "/.."));
  TRY(files::sweep_temporaries(directory));
  return SealedDirectory(std::move(directory), std::move(purpose), std::move(keys));
}

std::string SealedDirectory::path_of(std::string_view name) const {
  return std::string(directory_).append("/").append(name).append(kSuffix);
}

std::string SealedDirectory::associated_data(std::string_view name) const {
  return std::string(purpose_).append("/").append(name);
}

Result<void> SealedDirectory::put(std::string_view name, BytesView plain) const {
  const auto lock = keys_.lock_file(path_of(name));
  return files::replace_file(path_of(name), keys_.encrypt(StorageKeys::Form::sealed_file,
                                                          as_bytes(associated_data(name)), plain));
}

Result<crypto::Secret> SealedDirectory::get(std::string_view name) const {
  TRY(const Bytes sealed, files::read_file(path_of(name)));
  return keys_.decrypt(StorageKeys::Form::sealed_file, as_bytes(associated_data(name)), sealed);
}

Result<void> SealedDirectory::erase(std::string_view name) const {
  const auto lock = keys_.lock_file(path_of(name));
  return files::remove_file(path_of(name));
}

Result<std::vector<std::string>> SealedDirectory::names() const {
  return files::names_in(directory_, kSuffix);
}

}  // namespace baolian::vault
