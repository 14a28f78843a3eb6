#include "classroom/picture.h"

#include "classroom/messages.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::classroom {

namespace picture_detail {

constexpr int secondsMax = 10'000'000;

std::string nameFrom(const json::Value& value) { return bounded(value.text(), pictureNameBytesMax); }
std::string textFrom(const json::Value& value) { return bounded(value.text(), pictureTextBytesMax); }

int numberFrom(const json::Value& value, int least, int most, int otherwise)
{
    const double number = value.numberOr(otherwise);
    return std::isnan(number) ? otherwise : static_cast<int>(std::clamp<double>(number, least, most));
}

/// Omits the default value to keep reports small: most links are healthy, and most nodes have no text.
void writeIf(json::Writer& out, std::string_view name, const std::string& text, std::size_t most = pictureTextBytesMax)
{
    if (!text.empty())
        out.field(name, bounded(text, most));
}

void writeIfSo(json::Writer& out, std::string_view name, bool holds)
{
    if (holds)
        out.field(name, true);
}

void write(json::Writer& out, const PictureNode& node)
{
    out.beginObject()
        .field("name", bounded(node.name, pictureNameBytesMax))
        .field("kind", node.kind)
        .field("state", node.state);
    writeIf(out, "about", node.about);
    writeIf(out, "badge", node.badge);
    writeIf(out, "meaning", node.badgeKind);
    if (node.position >= 0)
        out.field("position", node.position);
    out.endObject();
}

void write(json::Writer& out, const PictureLink& link)
{
    out.beginObject().field("from", link.from).field("to", link.to).field("layer", link.layer);
    writeIfSo(out, "busy", link.isBusy);
    writeIfSo(out, "cut", link.isCut);
    writeIfSo(out, "bad", link.isBad);
    writeIf(out, "fault", link.fault);
    out.endObject();
}

void write(json::Writer& out, const PictureCheck& check)
{
    out.beginObject().field("title", bounded(check.title, pictureTextBytesMax)).field("verdict", check.verdict);
    writeIf(out, "text", check.text);
    out.endObject();
}

template <typename T>
void writeAll(json::Writer& out, std::string_view name, const std::vector<T>& all, std::size_t most)
{
    out.key(name).beginArray();
    for (std::size_t i = 0; i < std::min(most, all.size()); ++i)
        write(out, all[i]);
    out.endArray();
}

PictureNode nodeFrom(const json::Value& value)
{
    return {.name = nameFrom(value["name"]),
        .kind = nameFrom(value["kind"]),
        .state = nameFrom(value["state"]),
        .about = textFrom(value["about"]),
        .badge = textFrom(value["badge"]),
        .badgeKind = nameFrom(value["meaning"]),
        .position = numberFrom(value["position"], -1, pointsMax, -1)};
}

PictureLink linkFrom(const json::Value& value)
{
    return {.from = numberFrom(value["from"], -1, pointsMax, -1),
        .to = numberFrom(value["to"], -1, pointsMax, -1),
        .layer = nameFrom(value["layer"]),
        .isBusy = value["busy"].boolOr(false),
        .isCut = value["cut"].boolOr(false),
        .isBad = value["bad"].boolOr(false),
        .fault = textFrom(value["fault"])};
}

} // namespace picture_detail

void write(json::Writer& out, const Picture& picture)
{
    using namespace picture_detail;
    out.beginObject().field("seconds", picture.seconds);
    writeIfSo(out, "paused", picture.isPaused);
    writeIf(out, "said", picture.said, textBytesMax);
    writeAll(out, "nodes", picture.nodes, pictureNodesMax);
    writeAll(out, "links", picture.links, pictureLinksMax);
    writeAll(out, "checks", picture.checks, pictureChecksMax);
    out.endObject();
}

Picture pictureFrom(const json::Value& value)
{
    using namespace picture_detail;
    Picture out;
    out.seconds = numberFrom(value["seconds"], 0, secondsMax, 0);
    out.isPaused = value["paused"].boolOr(false);
    out.said = bounded(value["said"].text(), textBytesMax);
    const auto& nodes = value["nodes"];
    const auto nodeCount = std::min(nodes.size(), pictureNodesMax);
    out.nodes.reserve(nodeCount);
    for (std::size_t i = 0; i < nodeCount; ++i)
        out.nodes.push_back(nodeFrom(nodes.at(i)));
    const auto isNode = [&](int place) { return place >= 0 && place < static_cast<int>(out.nodes.size()); };
    const auto& links = value["links"];
    const auto linkCount = std::min(links.size(), pictureLinksMax);
    out.links.reserve(linkCount);
    for (std::size_t i = 0; i < linkCount; ++i)
        if (auto link = linkFrom(links.at(i)); isNode(link.from) && isNode(link.to))
            out.links.push_back(std::move(link));
    const auto& checks = value["checks"];
    const auto checkCount = std::min(checks.size(), pictureChecksMax);
    out.checks.reserve(checkCount);
    for (std::size_t i = 0; i < checkCount; ++i)
        out.checks.push_back({.title = textFrom(checks.at(i)["title"]),
            .verdict = nameFrom(checks.at(i)["verdict"]),
            .text = textFrom(checks.at(i)["text"])});
    return out;
}

} // namespace halab::classroom
