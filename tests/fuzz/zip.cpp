// Fuzzes the ZIP reader. If an input is accepted, the extracted files must respect the size limit and contain no path
// traversal. Zipping and extracting them again must give the same files, or a limit error.

#include "base/zip.h"

#include "base/unzip.h"
#include "fuzz/fuzz.h"

#include <algorithm>

using namespace halab;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto archive = unzip(fuzz::bytesOf(data, size));
    if (!archive || archive->files.empty())
        return 0;
    std::vector<ZipEntry> entries;
    std::size_t totalBytes = 0;
    for (const auto& [path, content] : archive->files) {
        for (const char* part : {"//", "/./", "/../", "\\"})
            fuzz::require(!('/' + path + '/').contains(part));
        totalBytes += content.size();
        entries.push_back({.name = "top/" + path, .bytes = content});
    }
    fuzz::require(totalBytes <= std::max(ZipContents::ratioExemptBytes, size * ZipContents::compressionRatioMax));
    const auto roundTripped = unzip(makeZipArchive(entries));
    fuzz::require(roundTripped ? roundTripped->files == archive->files : roundTripped.error().kind == ErrorKind::Limit);
    return 0;
}
