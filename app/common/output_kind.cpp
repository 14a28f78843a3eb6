#include "common/output_kind.h"

#include "base/text.h"
#include "lab/recording/recording.h"
#include "share/link_text.h"

namespace halab::app {

bool isEarlierOutput(OutputKind kind, std::string_view prefix)
{
    using namespace std::string_view_literals;
    const auto contains = [&](std::string_view part) { return prefix.find(part) != std::string_view::npos; };
    switch (kind) {
    case OutputKind::Recording:
        return lab::looksLikeRecording(prefix);
    case OutputKind::JUnit:
        return prefix.starts_with('<') && contains("<testsuite");
    case OutputKind::Pdf: // Qt writes the creator in UTF-16
        return prefix.starts_with("%PDF-") && contains("/Creator (\xfe\xff\0H\0A\0 \0L\0a\0b"sv);
    case OutputKind::Html:
        return prefix.starts_with("<!DOCTYPE html>") &&
            contains("default-src 'none'; img-src data:; style-src 'unsafe-inline'");
    case OutputKind::Svg:
        return prefix.starts_with("<svg xmlns=") && contains("font-family=\"Inter, ");
    case OutputKind::Patch:
        return prefix.starts_with("--- a/") || prefix.starts_with("--- /dev/null") || prefix.starts_with("--- \"a/");
    case OutputKind::Png:
        return prefix.starts_with("\x89PNG");
    case OutputKind::Link:
        return trimSpace(prefix).find_first_of(" \n") == std::string_view::npos && share::containsLink(prefix);
    case OutputKind::Progress:
        return prefix.starts_with("{\"halab_progress\":");
    case OutputKind::Silences:
        return trimSpace(prefix) == "[]" || (prefix.starts_with('[') && contains("\"matchers\":"));
    case OutputKind::ResultsCsv:
        return prefix.starts_with("seat,name,exercise,");
    case OutputKind::Workbook:
        return prefix.starts_with("PK") && contains("xl/");
    }
    return false;
}

} // namespace halab::app
