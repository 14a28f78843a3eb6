// Fuzzes the ZIP reader. Any input must yield an error, or files that respect the size limit, have no path traversal
// and survive a round trip.

#include "base/zip.h"

#include "base/unzip.h"
#include "fuzz/fuzz.h"

#include <algorithm>

using namespace halab;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const auto read = unzip(fuzz::bytesOf(data, size));
    if (!read)
        return 0;
    std::vector<ZipEntry> entries;
    std::size_t bytes = 0;
    for (const auto& [path, content] : read->files) {
        for (const char* part : {"//", "/./", "/../", "\\"})
            fuzz::require(('/' + path + '/').find(part) == std::string::npos);
        bytes += content.size();
        entries.push_back({.name = "top/" + path, .bytes = content});
    }
    fuzz::require(bytes <= std::max(Unzipped::smallBytes, size * Unzipped::ratioMax));
    const auto again = unzip(zipOf(entries));
    fuzz::require(again ? again->files == read->files : again.error().kind == ErrorKind::Limit);
    return 0;
}
