#include "explain/snapshots.h"

#include "alertmanager/records.h"
#include "alertmanager/silence/silence_table.h"
#include "base/json.h"
#include "base/rfc3339.h"
#include "explain/entry_text.h"

#include <algorithm>
#include <utility>

namespace halab::explain {

namespace snapshots_detail {

std::vector<double> hashes(const google::protobuf::RepeatedField<std::uint64_t>& values)
{
    std::vector<double> out;
    for (const auto value : values)
        out.push_back(static_cast<double>(value));
    return out;
}

/// Adds the silence, or replaces an older version with the same id.
void keepNewest(const alertmanager::Silence& silence, Record& record)
{
    const auto same = std::ranges::find(record.silences, silence.id, &alertmanager::Silence::id);
    if (same == record.silences.end())
        record.silences.push_back(silence);
    else if (same->updatedAt < silence.updatedAt)
        *same = silence;
}

std::optional<alertmanager::Silence> listedSilence(const json::Value& item)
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
    for (const auto& one : *item["matchers"].array()) {
        const bool isEqual = one["isEqual"].boolOr(true);
        const auto ofText = isEqual ? Type::Equal : Type::NotEqual, ofPattern = isEqual ? Type::Regex : Type::NotRegex;
        auto matcher = model::Matcher::make(
            one["isRegex"].boolOr(false) ? ofPattern : ofText, one["name"].text(), one["value"].text());
        if (!matcher)
            return std::nullopt;
        out.matchers.push_back(std::move(*matcher));
    }
    return out;
}

} // namespace snapshots_detail

Status readNotificationLog(std::string_view bytes, const std::string& member, const std::string& file, Record& record)
{
    using namespace alertmanager;
    const auto take = [&](const pb::MeshEntry& mesh) -> Status {
        const auto& entry = mesh.entry();
        const auto& receiver = entry.receiver();
        if (entry.group_key().empty() || receiver.integration().empty())
            return fail(ErrorKind::InvalidInput, "invalid state");
        Fact fact;
        fact.at = fromTimestamp(entry.timestamp());
        fact.member = member;
        fact.what = What::EntryKept;
        fact.target = {.group = entry.group_key(),
            .receiver = receiver.group_name(),
            .integration = integrationName(receiver.integration(), receiver.idx())};
        fact.source = {.file = file, .line = 0, .words = "notification log"};
        fact.entry = Entry{.target = fact.target,
            .at = fact.at,
            .expires = fromTimestamp(mesh.expires_at()),
            .firing = snapshots_detail::hashes(entry.firing_alerts()),
            .resolved = snapshots_detail::hashes(entry.resolved_alerts())};
        record.facts.push_back(std::move(fact));
        return {};
    };
    return readRecords<pb::MeshEntry>(bytes, meshEntryLayout(), take);
}

Status readSilences(std::string_view bytes, Record& record)
{
    using namespace alertmanager;
    SilenceTable table;
    const auto take = [&](pb::MeshSilence mesh) -> Status {
        if (mesh.silence().id().empty())
            return fail(ErrorKind::InvalidInput, "invalid state");
        table.put(std::move(mesh));
        return {};
    };
    HALAB_TRY(readRecords<pb::MeshSilence>(bytes, meshSilenceLayout(), take));
    for (const auto& [id, stored] : table.records()) {
        if (!stored.flaw) // an invalid silence mutes nothing
            snapshots_detail::keepNewest(stored.silence, record);
    }
    return {};
}

bool readSilenceList(std::string_view text, Record& record)
{
    const auto list = json::parse(text);
    if (!list || list->array() == nullptr)
        return false;
    std::vector<alertmanager::Silence> silences;
    for (const auto& item : *list->array()) {
        auto silence = snapshots_detail::listedSilence(item);
        if (!silence)
            return false;
        silences.push_back(std::move(*silence));
    }
    for (const auto& silence : silences)
        snapshots_detail::keepNewest(silence, record);
    return true;
}

} // namespace halab::explain
