#include "common/output/output_kind.h"

#include "base/text.h"
#include "base/text_file.h"
#include "base/unzip.h"
#include "lab/recording/recording.h"
#include "share/link_text.h"

namespace halab::app {

namespace {

/// Tests who saved the workbook last. A spreadsheet program keeps the author, but changes this property.
bool isOwnWorkbook(std::string_view content)
{
    auto archive = unzip(content);
    return archive && archive->files["docProps/core.xml"].find("lastModifiedBy>HA Lab<") != std::string::npos;
}

} // namespace

bool isEarlierOutput(OutputKind kind, std::string_view content)
{
    using namespace std::string_view_literals;
    const auto contains = [&](std::string_view part) { return content.find(part) != std::string_view::npos; };
    switch (kind) {
    case OutputKind::Recording:
        return lab::looksLikeRecording(content);
    case OutputKind::JUnit:
        return content.starts_with('<') && contains("<testsuites name=\"halab ");
    case OutputKind::Pdf: // Qt writes the creator in UTF-16
        return content.starts_with("%PDF-") && contains("/Creator (\xfe\xff\0H\0A\0 \0L\0a\0b"sv);
    case OutputKind::Html:
        return content.starts_with("<!DOCTYPE html>") && contains("<footer>HA Lab ");
    case OutputKind::Svg: // The end of the root element, as every release has written it
        return content.starts_with("<svg xmlns=") &&
            contains("\" font-family=\"Inter, 'Segoe UI', Helvetica, Arial, sans-serif\">\n");
    case OutputKind::Patch:
        return content.starts_with(savedPatchHeader);
    case OutputKind::Png:
        return content.starts_with("\x89PNG") && contains("tEXtSoftware\0HA Lab"sv);
    case OutputKind::Link:
        return trimSpace(content).find_first_of(" \n") == std::string_view::npos && share::containsLink(content);
    case OutputKind::Progress:
        return content.starts_with("{\"halab_progress\":");
    case OutputKind::Silences: // An empty list has no place for a mark, and holds no more than an empty file.
        return trimSpace(content) == "[]" || content.starts_with(R"([{"savedBy":"HA Lab",)");
    case OutputKind::ResultsCsv:
        return decodeTextFile(content).starts_with(
            "seat,name,exercise,steps done,steps,points,minutes,hints taken,hints sent");
    case OutputKind::Workbook:
        return isOwnWorkbook(content);
    }
    return false;
}

} // namespace halab::app
