#include "base/zip.h"

#include <cstdint>
#include <memory>
#include <new>
#include <zip.h>

namespace halab {

namespace {

/// Throws if a call of libzip has failed. For an archive in memory, that happens only if memory runs out.
void requireZipSuccess(bool hasSucceeded)
{
    if (!hasSucceeded)
        throw std::bad_alloc();
}

void addZipEntry(zip_t* archive, const ZipEntry& entry)
{
    constexpr std::uint32_t regularFileMode = 0100644, executableFileMode = 0100755;
    constexpr std::uint16_t firstDosDate = 1U << 5U | 1U;
    auto* content = zip_source_buffer(archive, entry.bytes.data(), entry.bytes.size(), 0);
    const auto added = zip_file_add(archive, entry.name.c_str(), content, ZIP_FL_OVERWRITE);
    requireZipSuccess(added >= 0);
    const auto index = static_cast<zip_uint64_t>(added);
    const auto mode = entry.isExecutable ? executableFileMode : regularFileMode;
    requireZipSuccess(zip_file_set_external_attributes(archive, index, 0, ZIP_OPSYS_UNIX, mode << 16U) == 0);
    requireZipSuccess(zip_file_set_dostime(archive, index, 0, firstDosDate, 0) == 0);
}

} // namespace

std::string makeZipArchive(const std::vector<ZipEntry>& entries)
{
    if (entries.empty()) // libzip writes no archive without entries.
        return {};
    const std::unique_ptr<zip_source_t, decltype(&zip_source_free)> buffer(
        zip_source_buffer_create(nullptr, 0, 0, nullptr), zip_source_free);
    auto* archive = zip_open_from_source(buffer.get(), ZIP_TRUNCATE, nullptr);
    requireZipSuccess(archive != nullptr);
    zip_source_keep(buffer.get()); // zip_close() releases the archive's reference.
    for (const auto& entry : entries)
        addZipEntry(archive, entry);
    requireZipSuccess(zip_close(archive) == 0);

    zip_stat_t info;
    requireZipSuccess(zip_source_stat(buffer.get(), &info) == 0 && zip_source_open(buffer.get()) == 0);
    std::string out(static_cast<std::size_t>(info.size), '\0');
    requireZipSuccess(zip_source_read(buffer.get(), out.data(), out.size()) == static_cast<zip_int64_t>(out.size()));
    return out;
}

} // namespace halab
