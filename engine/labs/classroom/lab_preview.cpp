#include "classroom/lab_preview.h"

#include "classroom/messages.h"

#include <algorithm>
#include <utility>

namespace halab::classroom {

namespace {

constexpr int secondsMax = 10'000'000;

std::string parsePreviewName(const json::Value& value) { return truncateToLine(value.text(), previewNameBytesMax); }
std::string parsePreviewText(const json::Value& value) { return truncateToLine(value.text(), previewTextBytesMax); }

/// Writes a text field, truncated to `maximum` bytes. Omits an empty field to keep reports small: most links are
/// healthy, and most nodes have no text.
void writeIfNotEmpty(
    json::Writer& out, std::string_view name, const std::string& text, std::size_t maximum = previewTextBytesMax)
{
    if (!text.empty())
        out.field(name, truncateToLine(text, maximum));
}

void writeIfTrue(json::Writer& out, std::string_view name, bool value)
{
    if (value)
        out.field(name, true);
}

void writePreviewItem(json::Writer& out, const PreviewNode& node)
{
    out.beginObject()
        .field("name", truncateToLine(node.name, previewNameBytesMax))
        .field("kind", node.kind)
        .field("state", node.state);
    writeIfNotEmpty(out, "about", node.statusText);
    writeIfNotEmpty(out, "badge", node.badge);
    writeIfNotEmpty(out, "meaning", node.badgeKind);
    if (node.position >= 0)
        out.field("position", node.position);
    if (node.members > 0 || node.membersExpected > 0)
        out.field("members", node.members).field("of", node.membersExpected);
    if (node.notificationsSent > 0)
        out.field("sent", node.notificationsSent);
    out.endObject();
}

void writePreviewItem(json::Writer& out, const PreviewLink& link)
{
    out.beginObject().field("from", link.from).field("to", link.to).field("layer", link.layer);
    writeIfTrue(out, "busy", link.isBusy);
    writeIfTrue(out, "cut", link.isCut);
    writeIfTrue(out, "bad", link.isDegraded);
    writeIfTrue(out, "apart", link.areNotPeers);
    writeIfNotEmpty(out, "fault", link.faultText);
    out.endObject();
}

void writePreviewItem(json::Writer& out, const PreviewCheck& check)
{
    out.beginObject().field("title", truncateToLine(check.title, previewTextBytesMax)).field("verdict", check.verdict);
    writeIfNotEmpty(out, "text", check.text);
    out.endObject();
}

template <typename T>
void writeLimitedArray(json::Writer& out, std::string_view name, const std::vector<T>& items, std::size_t maximum)
{
    out.key(name).beginArray();
    for (std::size_t i = 0; i < std::min(maximum, items.size()); ++i)
        writePreviewItem(out, items[i]);
    out.endArray();
}

PreviewNode parsePreviewNode(const json::Value& value)
{
    return {.name = parsePreviewName(value["name"]),
        .kind = parsePreviewName(value["kind"]),
        .state = parsePreviewName(value["state"]),
        .statusText = parsePreviewText(value["about"]),
        .badge = parsePreviewText(value["badge"]),
        .badgeKind = parsePreviewName(value["meaning"]),
        .position = clampedIntOf(value["position"], -1, pointsMax, -1),
        .members = clampedIntOf(value["members"], 0, pointsMax, 0),
        .membersExpected = clampedIntOf(value["of"], 0, pointsMax, 0),
        .notificationsSent = clampedIntOf(value["sent"], 0, pointsMax, 0)};
}

PreviewLink parsePreviewLink(const json::Value& value)
{
    return {.from = clampedIntOf(value["from"], -1, pointsMax, -1),
        .to = clampedIntOf(value["to"], -1, pointsMax, -1),
        .layer = parsePreviewName(value["layer"]),
        .isBusy = value["busy"].boolOr(false),
        .isCut = value["cut"].boolOr(false),
        .isDegraded = value["bad"].boolOr(false),
        .faultText = parsePreviewText(value["fault"]),
        .areNotPeers = value["apart"].boolOr(false)};
}

} // namespace

void writeJson(json::Writer& out, const LabPreview& preview)
{
    out.beginObject().field("seconds", preview.elapsedSeconds);
    writeIfTrue(out, "paused", preview.isPaused);
    writeIfNotEmpty(out, "said", preview.lastMessage, textBytesMax);
    writeLimitedArray(out, "nodes", preview.nodes, previewNodesMax);
    writeLimitedArray(out, "links", preview.links, previewLinksMax);
    writeLimitedArray(out, "checks", preview.checks, previewChecksMax);
    out.endObject();
}

LabPreview parseLabPreview(const json::Value& value)
{
    LabPreview out;
    out.elapsedSeconds = clampedIntOf(value["seconds"], 0, secondsMax, 0);
    out.isPaused = value["paused"].boolOr(false);
    out.lastMessage = truncateToLine(value["said"].text(), textBytesMax);
    const auto& nodes = value["nodes"];
    const auto nodeCount = std::min(nodes.size(), previewNodesMax);
    out.nodes.reserve(nodeCount);
    for (std::size_t i = 0; i < nodeCount; ++i)
        out.nodes.push_back(parsePreviewNode(nodes.at(i)));
    const auto isNode = [&](int index) { return index >= 0 && index < static_cast<int>(out.nodes.size()); };
    const auto& links = value["links"];
    const auto linkCount = std::min(links.size(), previewLinksMax);
    out.links.reserve(linkCount);
    for (std::size_t i = 0; i < linkCount; ++i)
        if (auto link = parsePreviewLink(links.at(i)); isNode(link.from) && isNode(link.to))
            out.links.push_back(std::move(link));
    const auto& checks = value["checks"];
    const auto checkCount = std::min(checks.size(), previewChecksMax);
    out.checks.reserve(checkCount);
    for (std::size_t i = 0; i < checkCount; ++i)
        out.checks.push_back({.title = parsePreviewText(checks.at(i)["title"]),
            .verdict = parsePreviewName(checks.at(i)["verdict"]),
            .text = parsePreviewText(checks.at(i)["text"])});
    return out;
}

} // namespace halab::classroom
