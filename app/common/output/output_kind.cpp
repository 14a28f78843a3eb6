#include "common/output/output_kind.h"

#include "base/hash.h"
#include "base/text.h"
#include "base/unzip.h"
#include "lab/recording/recording.h"
#include "share/link_text.h"

#include <QtEndian>

#include <algorithm>

namespace halab::app {

namespace {

constexpr std::size_t pngEndChunkSize = 12;

std::string formatBigEndian(std::uint32_t number)
{
    std::string out(sizeof number, '\0');
    qToBigEndian(number, out.data());
    return out;
}

/// Returns the seal for `content`, or an empty string if its kind has none. Its length depends only on the kind.
std::string formatSeal(OutputKind kind, std::string_view content)
{
    using namespace std::string_literals;
    const std::string checksum = sha256Hex(content).substr(0, 16), text = "HA Lab checksum " + checksum;
    switch (kind) {
    case OutputKind::JUnit:
        return "<!-- " + text + ", JUnit -->\n";
    case OutputKind::Html:
        return "<!-- " + text + ", HTML -->\n";
    case OutputKind::Svg:
        return "<!-- " + text + ", SVG -->\n";
    case OutputKind::Pdf:
        return "%" + text + "\n%%EOF\n";
    case OutputKind::Patch:
        return "# " + text + "\n";
    case OutputKind::Png: {
        const std::string data = "Comment\0"s + text, chunk = "tEXt" + data;
        return formatBigEndian(std::uint32_t(data.size())) + chunk + formatBigEndian(crc32(chunk));
    }
    case OutputKind::Silences: { // JSON has no comments, so each bit is a space or a tab.
        std::string out;
        for (std::uint32_t bits = crc32(content); out.size() < 32; bits /= 2)
            out += bits % 2 == 0 ? ' ' : '\t';
        return out + '\n';
    }
    default:
        return {};
    }
}

/// Returns the number of bytes that follow the seal.
std::size_t countBytesAfterSeal(OutputKind kind) { return kind == OutputKind::Png ? pngEndChunkSize : 0; }

bool hasIntactSeal(OutputKind kind, std::string_view sealed)
{
    const std::size_t sealSize = formatSeal(kind, {}).size(), tailSize = countBytesAfterSeal(kind);
    if (sealed.size() < sealSize + tailSize)
        return false;
    return sealOutput(kind, std::string(sealed).erase(sealed.size() - tailSize - sealSize, sealSize)) == sealed;
}

/// Tests who saved the workbook last. A spreadsheet program keeps the author, but changes this property.
bool isOwnWorkbook(std::string_view content)
{
    auto archive = unzip(content);
    return archive && archive->files["docProps/core.xml"].contains("lastModifiedBy>HA Lab<");
}

} // namespace

std::string sealOutput(OutputKind kind, std::string_view content)
{
    return std::string(content).insert(
        content.size() - std::min(content.size(), countBytesAfterSeal(kind)), formatSeal(kind, content));
}

bool isEarlierOutput(OutputKind kind, std::string_view content)
{
    switch (kind) {
    case OutputKind::Recording:
        return lab::looksLikeRecording(content);
    case OutputKind::Link:
        return trimSpace(content).find_first_of(" \n") == std::string_view::npos && share::containsLink(content);
    case OutputKind::Progress:
        return content.starts_with("{\"halab_progress\":");
    case OutputKind::ResultsCsv: // It has no place for a seal, so nothing shows whether a teacher has added to it.
        return false;
    case OutputKind::Workbook:
        return isOwnWorkbook(content);
    default:
        return hasIntactSeal(kind, content);
    }
}

} // namespace halab::app
