#include "explain/logs/snapshots.h"

#include "alertmanager/records.h"
#include "alertmanager/silence/silence_table.h"
#include "base/json.h"
#include "base/rfc3339.h"
#include "explain/logs/entry_text.h"

#include <algorithm>
#include <utility>

namespace halab::explain {

namespace {

std::vector<double> hashesAsDoubles(const google::protobuf::RepeatedField<std::uint64_t>& values)
{
    return {values.begin(), values.end()};
}

/// Adds the silence, or replaces an older version with the same id.
void mergeSilence(const alertmanager::Silence& silence, ClusterHistory& clusterHistory)
{
    const auto existing = std::ranges::find(clusterHistory.silences, silence.id, &alertmanager::Silence::id);
    if (existing == clusterHistory.silences.end())
        clusterHistory.silences.push_back(silence);
    else if (existing->updatedAt < silence.updatedAt)
        *existing = silence;
}

std::optional<alertmanager::Silence> parseApiSilence(const json::Value& item)
{
    using Type = model::Matcher::Type;
    const auto startsAt = parseRfc3339(item["startsAt"].text()), endsAt = parseRfc3339(item["endsAt"].text());
    if (!startsAt || !endsAt || item["matchers"].size() == 0 || item["matchers"].array() == nullptr)
        return std::nullopt;
    alertmanager::Silence out;
    out.id = item["id"].text();
    out.startsAt = startsAt->instant;
    out.endsAt = endsAt->instant;
    out.updatedAt = parseRfc3339(item["updatedAt"].text()).value_or(*startsAt).instant;
    out.createdBy = item["createdBy"].text();
    out.comment = item["comment"].text();
    for (const auto& matcherJson : *item["matchers"].array()) {
        const bool isEqual = matcherJson["isEqual"].boolOr(true);
        const auto literalType = isEqual ? Type::Equal : Type::NotEqual,
                   regexType = isEqual ? Type::Regex : Type::NotRegex;
        auto matcher = model::Matcher::make(matcherJson["isRegex"].boolOr(false) ? regexType : literalType,
            matcherJson["name"].text(), matcherJson["value"].text());
        if (!matcher)
            return std::nullopt;
        out.matchers.push_back(std::move(*matcher));
    }
    return out;
}

} // namespace

Status readNotificationLog(
    std::string_view bytes, const std::string& member, const std::string& file, ClusterHistory& clusterHistory)
{
    using namespace alertmanager;
    const auto onRecord = [&](const pb::MeshEntry& mesh) -> Status {
        const auto& entry = mesh.entry();
        const auto& receiver = entry.receiver();
        if (entry.group_key().empty() || receiver.integration().empty())
            return fail(ErrorKind::InvalidInput, "invalid state");
        HistoryEvent event;
        event.at = fromTimestamp(entry.timestamp());
        event.member = member;
        event.kind = HistoryEventKind::SnapshotEntry;
        event.target = {.group = entry.group_key(),
            .receiver = receiver.group_name(),
            .integration = integrationName(receiver.integration(), receiver.idx())};
        event.source = {.file = file, .line = 0, .message = "notification log"};
        event.entry = NflogEntry{.target = event.target,
            .at = event.at,
            .expires = fromTimestamp(mesh.expires_at()),
            .firing = hashesAsDoubles(entry.firing_alerts()),
            .resolved = hashesAsDoubles(entry.resolved_alerts())};
        clusterHistory.events.push_back(std::move(event));
        return {};
    };
    return readRecords<pb::MeshEntry>(bytes, meshEntryLayout(), onRecord);
}

Status readSilences(std::string_view bytes, ClusterHistory& clusterHistory)
{
    using namespace alertmanager;
    SilenceTable table;
    const auto onRecord = [&](pb::MeshSilence mesh) -> Status {
        if (mesh.silence().id().empty())
            return fail(ErrorKind::InvalidInput, "invalid state");
        table.put(std::move(mesh));
        return {};
    };
    HALAB_TRY(readRecords<pb::MeshSilence>(bytes, meshSilenceLayout(), onRecord));
    for (const auto& [id, stored] : table.records()) {
        if (!stored.flaw) // an invalid silence mutes nothing
            mergeSilence(stored.silence, clusterHistory);
    }
    return {};
}

bool readSilenceList(std::string_view text, ClusterHistory& clusterHistory)
{
    const auto list = json::parse(text);
    if (!list || list->array() == nullptr)
        return false;
    std::vector<alertmanager::Silence> silences;
    for (const auto& item : *list->array()) {
        auto silence = parseApiSilence(item);
        if (!silence)
            return false;
        silences.push_back(std::move(*silence));
    }
    for (const auto& silence : silences)
        mergeSilence(silence, clusterHistory);
    return true;
}

} // namespace halab::explain
