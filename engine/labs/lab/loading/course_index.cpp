#include "lab/loading/course_index.h"

#include "base/i18n.h"
#include "base/json.h"
#include "cluster/nodes/kinds.h"

#include <array>
#include <string_view>
#include <utility>

namespace halab::lab {

namespace {

template <typename Value> using SummaryField = std::pair<std::string_view, Value ExerciseSummary::*>;

constexpr auto summaryTexts = std::to_array<SummaryField<std::string>>({{"id", &ExerciseSummary::id},
    {"title", &ExerciseSummary::title}, {"level", &ExerciseSummary::level}, {"texts", &ExerciseSummary::says},
    {"configuration", &ExerciseSummary::configuration}, {"error", &ExerciseSummary::error}});
constexpr auto summaryNumbers = std::to_array<SummaryField<int>>(
    {{"minutes", &ExerciseSummary::minutes}, {"pass_points", &ExerciseSummary::passPoints}});
constexpr auto summaryFlags = std::to_array<SummaryField<bool>>(
    {{"by_model", &ExerciseSummary::isByModel}, {"challenge", &ExerciseSummary::isChallenge},
        {"cluster", &ExerciseSummary::isCluster}, {"incidents", &ExerciseSummary::hasIncidents}});
constexpr auto summaryLists = std::to_array<SummaryField<std::vector<std::string>>>(
    {{"objectives", &ExerciseSummary::objectives}, {"timings", &ExerciseSummary::timings}});

void writeIndexEntry(const ExerciseSummary& summary, json::Writer& out)
{
    out.beginObject().field("folder", summary.folder.substr(summary.folder.rfind('/') + 1));
    for (const auto& [key, member] : summaryTexts)
        out.field(key, summary.*member);
    for (const auto& [key, member] : summaryNumbers)
        out.field(key, summary.*member);
    for (const auto& [key, member] : summaryFlags)
        out.field(key, summary.*member);
    for (const auto& [key, member] : summaryLists) {
        out.key(key).stringArray(summary.*member);
    }
    out.key("nodes").beginObject();
    for (const auto& [kind, count] : summary.nodes)
        out.field(kindOf(kind).keyword, count);
    out.endObject().endObject();
}

ExerciseSummary readIndexEntry(const json::Value& entry, const std::string& labsFolder)
{
    ExerciseSummary summary;
    summary.folder = labsFolder + "/" + entry["folder"].text();
    for (const auto& [key, member] : summaryTexts)
        summary.*member = entry[key].text();
    for (const auto& [key, member] : summaryNumbers)
        summary.*member = int(entry[key].numberOr(0));
    for (const auto& [key, member] : summaryFlags)
        summary.*member = entry[key].boolOr(false);
    for (const auto& [key, member] : summaryLists)
        for (std::size_t i = 0; i < entry[key].size(); ++i)
            (summary.*member).push_back(entry[key].at(i).text());
    if (const auto* counts = entry["nodes"].object())
        for (const auto& [keyword, count] : *counts)
            if (const auto* kind = kindNamed(keyword))
                summary.nodes[kind->kind] = int(count.numberOr(0));
    return summary;
}

} // namespace

std::string formatCourseIndex(const std::vector<ExerciseSummary>& exercises)
{
    json::Writer out;
    out.beginArray();
    for (const auto& summary : exercises)
        writeIndexEntry(summary, out);
    return out.endArray().take();
}

std::optional<std::vector<ExerciseSummary>> readCourseIndex(const Disk& disk, const std::string& labsFolder)
{
    const auto index = disk.read(labsFolder + "/index." + I18n::language() + ".json").and_then(json::parse);
    if (!index || !index->array())
        return std::nullopt;
    std::vector<ExerciseSummary> out;
    for (const auto& entry : *index->array())
        out.push_back(readIndexEntry(entry, labsFolder));
    return out;
}

} // namespace halab::lab
