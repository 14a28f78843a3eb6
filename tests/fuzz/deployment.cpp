// Fuzzes the deployment reader. The input is a set of files, each preceded by a line "#FILE name". The location of
// every server must be in one of these files.

#include "deploy/sources/source.h"
#include "fuzz/fuzz.h"

using namespace halab;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    constexpr std::string_view fileMarker = "#FILE ";
    deploy::InputFiles files;
    std::string* text = nullptr;
    for (auto remaining = fuzz::bytesOf(data, size); !remaining.empty();) {
        const auto end = remaining.find('\n');
        const auto line = remaining.substr(0, end == std::string_view::npos ? end : end + 1);
        remaining.remove_prefix(line.size());
        if (line.starts_with(fileMarker))
            text = &files.texts[std::string(line.substr(fileMarker.size(), line.size() - fileMarker.size() - 1))];
        else if (text != nullptr)
            *text += line;
    }
    const auto input = deploy::readDeployment(files);
    for (const auto& server : input.deployment.servers)
        fuzz::require(files.texts.contains(server.location.file));
    return 0;
}
