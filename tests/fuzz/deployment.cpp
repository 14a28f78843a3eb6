// Fuzzes the deployment reader. The input is a set of files, each preceded by a line "#FILE name". The location of
// every server must be in one of these files.

#include "deploy/sources/source.h"
#include "fuzz/fuzz.h"

using namespace halab;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    constexpr std::string_view mark = "#FILE ";
    deploy::Files files;
    std::string* text = nullptr;
    for (auto left = fuzz::bytesOf(data, size); !left.empty();) {
        const auto end = left.find('\n');
        const auto line = left.substr(0, end == std::string_view::npos ? end : end + 1);
        left.remove_prefix(line.size());
        if (line.starts_with(mark))
            text = &files.texts[std::string(line.substr(mark.size(), line.size() - mark.size() - 1))];
        else if (text != nullptr)
            *text += line;
    }
    const auto reading = deploy::readDeployment(files);
    for (const auto& server : reading.deployment.servers)
        fuzz::require(files.texts.contains(server.place.file));
    return 0;
}
