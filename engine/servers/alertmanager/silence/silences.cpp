#include "alertmanager/silence/silences.h"

#include "alertmanager/record_text.h"
#include "alertmanager/records.h"
#include "alertmanager/silence/rules.h"
#include "base/durations.h"
#include "base/identifiers.h"
#include "base/rfc3339.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::alertmanager {

namespace {

constexpr StoreNames silenceNames{.component = "silences",
    .noun = "silence",
    .kept = "silences",
    .queriesHelp = "How many silence queries were received.",
    .queryErrorsHelp = "How many silence received queries did not succeed."};

} // namespace

std::string_view silenceStateName(SilenceState state)
{
    switch (state) {
    case SilenceState::Active:
        return "active";
    case SilenceState::Pending:
        return "pending";
    case SilenceState::Expired:
        break;
    }
    return "expired";
}

SilenceState Silence::stateAt(Time t) const
{
    if (t < startsAt)
        return SilenceState::Pending;
    return t > endsAt ? SilenceState::Expired : SilenceState::Active;
}

bool Silence::appliesTo(const model::Labels& labels) const
{
    const auto applies = [&](const auto& set) { return !set.empty() && model::matchesAll(set, labels); };
    return applies(matchers) || std::ranges::any_of(furtherSets, applies);
}

Silences::Silences(Host& host, SilencesOptions options, exposition::Registry& metrics)
    : m_host(host)
    , m_retention(options.retention)
    , m_matcherMode(options.matcherMode)
    , m_traits(options.traits)
    , m_countMax(options.countMax)
    , m_bytesMax(options.bytesMax)
    , m_logsChanges(options.logsChanges)
    , m_began(host.clock().now())
    , m_upkeep(host, silenceNames, std::move(options.snapshot), metrics, options.traits)
    , m_applicable(m_table, m_upkeep)
{
    declareStates(metrics);
    if (m_traits.hasApiResponseMetrics)
        declareIndexes(metrics);
}

/// What 0.33 tells of how silences are found.
void Silences::declareIndexes(exposition::Registry& metrics)
{
    const auto ask = [&](const char* type, const char* name, const char* help, std::function<double()> value) {
        metrics.collect(type, std::string("alertmanager_silences_") + name, help, {}, [value = std::move(value)] {
            return std::vector<std::pair<exposition::LabelValues, double>>{{{}, value()}};
        });
    };
    const auto usable = [this] {
        return static_cast<double>(
            std::ranges::count_if(m_table.records(), [](const auto& entry) { return !entry.second.flaw; }));
    };
    ask("gauge", "state_size", "The number of silences in the state map.",
        [this] { return static_cast<double>(m_table.records().size()); });
    ask("gauge", "matcher_index_size", "The number of entries in the matcher cache index.", usable);
    ask("gauge", "version_index_size", "The number of entries in the version index.", usable);
    ask("counter", "query_silences_scanned_total", "How many silences were scanned during query evaluation.",
        [this] { return static_cast<double>(m_applicable.scanned()); });
    ask("counter", "query_silences_skipped_total",
        "How many silences were skipped during query evaluation using the version index.",
        [this] { return static_cast<double>(m_applicable.skipped()); });
    metrics.counter("alertmanager_silences_gc_errors_total", "How many silence GC errors were encountered.");
    metrics.collect("counter", "alertmanager_silences_matcher_compile_errors_total",
        "How many silence matcher compilations failed.", {"stage"}, [this] {
            return std::vector<std::pair<exposition::LabelValues, double>>{
                {{"index"}, m_flawsMerged}, {{"load_snapshot"}, m_flawsLoaded}};
        });
}

void Silences::declareStates(exposition::Registry& metrics)
{
    metrics.collect("gauge", "alertmanager_silences", "How many silences by state.", {"state"}, [this] {
        std::vector<std::pair<exposition::LabelValues, double>> series;
        for (const auto state : {SilenceState::Active, SilenceState::Expired, SilenceState::Pending}) {
            m_upkeep.countQuery(m_upkeep.elapsed()); // as the original, whose every scrape asks three times
            series.push_back({{std::string(silenceStateName(state))}, countInState(state)});
        }
        return series;
    });
}

double Silences::countInState(SilenceState state) const
{
    const auto now = m_upkeep.now();
    return static_cast<double>(std::ranges::count_if(
        m_table.records(), [&](const auto& entry) { return entry.second.silence.stateAt(now) == state; }));
}

Status Silences::load()
{
    const auto bytes = m_upkeep.readSnapshot();
    HALAB_TRY(bytes);
    if (!*bytes)
        return {};
    auto records = decode(**bytes);
    HALAB_TRY(records);
    // Expired records are kept until the next garbage collection, as in the original.
    for (auto& [id, mesh] : *records) {
        silencerules::upgradeComments(*mesh.mutable_silence());
        const auto& record = m_table.put(std::move(mesh));
        if (!record.flaw)
            continue;
        ++m_flawsLoaded;
        m_host.trace().log("error", "silences", "Failed to compile silence matchers during snapshot load",
                {{"silence_id", id}, {"err", record.flaw->message}});
    }
    m_table.touch(); // also where the file is empty
    return {};
}

Status Silences::maintain()
{
    const auto done =
        m_upkeep.maintain([this] { return collectGarbage(m_upkeep.now()); }, [this] { return marshal(); });
    m_applicable.forgetUnused();
    return done;
}

Status Silences::collectGarbage(Time now)
{
    std::vector<std::string> expired;
    for (const auto& [id, record] : m_table.records()) {
        const auto& expires = record.mesh.expires_at();
        if (isZeroTimestamp(expires))
            return fail(ErrorKind::InvalidInput, "unexpected zero expiration timestamp");
        if (fromTimestamp(expires) <= now)
            expired.push_back(id);
    }
    for (const auto& id : expired)
        m_table.erase(id);
    return {};
}

Result<std::string> Silences::set(Silence silence) { return set(silencerules::record(silence)); }

Status Silences::together(const std::function<void()>& changes)
{
    if (m_changes) {
        changes();
        return {};
    }
    Changes made;
    m_changes = &made;
    changes();
    m_changes = nullptr;
    if (!made.before.empty())
        if (const auto stored = m_upkeep.storeNow([this] { return marshal(); }); !stored) {
            undo(made);
            m_host.trace().log("error", "silences", "Changes could not be stored and were taken back",
                {{"changes", static_cast<std::int64_t>(made.before.size())}, {"err", stored.error().message}});
            return stored;
        }
    for (const auto& announce : made.news)
        announce();
    return {};
}

void Silences::undo(const Changes& changes)
{
    for (auto change = changes.before.rbegin(); change != changes.before.rend(); ++change)
        if (const auto& [id, before] = *change; before)
            m_table.put(*before);
        else
            m_table.erase(id);
}

Result<std::string> Silences::set(pb::Silence silence)
{
    Result<std::string> id;
    HALAB_TRY(together([&] { id = change(std::move(silence)); }));
    return id;
}

Result<std::string> Silences::change(pb::Silence silence)
{
    const auto now = m_upkeep.now();
    const auto* previous = m_table.find(silence.id());
    if (!silence.id().empty() && !previous)
        return fail(ErrorKind::NotFound, "silence not found");
    std::string replaced;
    if (previous) {
        const auto& before = previous->mesh.silence();
        auto id = before.id();
        if (silencerules::canUpdate(before, silence, now)) {
            HALAB_TRY(store(std::move(silence), now));
            return id;
        }
        if (silencerules::stateOf(before, now) != SilenceState::Expired)
            replaced = id;
    }
    silence.set_id(makeUuid(m_host.random().bytes<16>()));
    if (fromTimestamp(silence.starts_at()) < now)
        *silence.mutable_starts_at() = toTimestamp(now);
    auto id = silence.id();
    HALAB_TRY(store(std::move(silence), now, replaced));
    return id;
}

Status Silences::expire(const std::string& id)
{
    const auto* record = m_table.find(id);
    if (!record)
        return fail(ErrorKind::NotFound, "silence not found");
    const auto now = m_upkeep.now();
    if (silencerules::stateOf(record->mesh.silence(), now) == SilenceState::Expired)
        return {};
    Status expired;
    HALAB_TRY(together([&] { expired = expireStored(id, now); }));
    return expired;
}

Status Silences::expireStored(const std::string& id, Time now)
{
    auto silence = m_table.find(id)->mesh.silence();
    if (silencerules::stateOf(silence, now) == SilenceState::Pending)
        *silence.mutable_starts_at() = toTimestamp(now);
    *silence.mutable_ends_at() = toTimestamp(now);
    return store(std::move(silence), now);
}

Status Silences::check(const pb::Silence& silence) const
{
    if (auto valid = validateSilence(silence, m_matcherMode, m_traits); !valid)
        return fail(ErrorKind::InvalidInput,
            (m_traits.usesInvalidSilencePrefix ? "invalid silence: " : "silence invalid: ") + valid.error().message);
    return {};
}

Status Silences::store(pb::Silence silence, Time now, const std::string& replaced)
{
    // A change at the very instant of the last one must still be the younger: clocks of a lab may stand still.
    const auto id = silence.id();
    const auto* previous = m_table.find(id);
    const bool isNew = !previous;
    const bool sameInstant = previous && previous->silence.updatedAt == now;
    *silence.mutable_updated_at() = toTimestamp(sameInstant ? now + Duration{1} : now);
    if (m_traits.hasMatcherSets && silence.matcher_sets().empty())
        *silence.add_matcher_sets()->mutable_matchers() = silence.matchers();
    // One that came by gossip and mutes nothing may end all the same.
    if (!previous || !previous->flaw || fromTimestamp(silence.ends_at()) > now)
        HALAB_TRY(check(silence));
    if (isNew && m_countMax > 0 && std::ssize(m_table.records()) >= m_countMax)
        return fail(ErrorKind::Limit,
            "exceeded maximum number of silences: " + std::to_string(m_table.records().size()) +
                " (limit: " + std::to_string(m_countMax) + ")");

    pb::MeshSilence mesh;
    *mesh.mutable_expires_at() = addToTimestamp(silence.ends_at(), m_retention);
    HALAB_TRY(checkTimestampRange(mesh.expires_at().seconds(), mesh.expires_at().nanos()));
    *mesh.mutable_silence() = std::move(silence);
    if (const auto size = static_cast<long long>(mesh.ByteSizeLong()); m_bytesMax > 0 && size > m_bytesMax && fromTimestamp(mesh.silence().ends_at()) > now)
        return fail(ErrorKind::Limit,
            "silence exceeded maximum size: " + std::to_string(size) + " bytes (limit: " + std::to_string(m_bytesMax) +
                " bytes)");
    if (!replaced.empty())
        if (auto done = expireStored(replaced, now); !done)
            return fail(done.error().kind, "expire previous silence: " + done.error().message);
    std::string bytes;
    appendRecord(bytes, mesh);
    m_changes->before.emplace_back(id, previous ? std::optional(previous->mesh) : std::nullopt);
    mergeOne(std::move(mesh), now);

    const auto announce = [this, cause = m_host.trace().currentCause()](
                              std::string_view kind, Fields fields, std::string records) {
        m_changes->news.emplace_back([this, cause, kind, fields = std::move(fields), records = std::move(records)] {
            const auto because = m_host.trace().because(cause);
            const auto event = kind.empty() ? cause : m_host.trace().record(kind, fields);
            const auto becauseOfIt = m_host.trace().because(event);
            m_upkeep.broadcast(records); // also where the merge lost
        });
    };
    const auto* stored = m_table.find(id);
    if (!stored) { // a retention so short that it has expired already
        announce({}, {}, std::move(bytes));
        return {};
    }
    const bool ended = stored->silence.endsAt <= now;
    if (m_logsChanges)
        logChange(isNew ? "create silence" : ended ? "expire silence" : "update silence", *stored);
    announce(isNew ? kind::silenceCreated
            : ended ? kind::silenceExpired
                    : kind::silenceUpdated,
        describe(*stored, {{"by", std::string("api")}}), std::move(bytes));
    return {};
}

void Silences::logChange(const char* what, const SilenceRecord& record) const
{
    const auto& silence = record.silence;
    std::string matchers;
    for (const auto& matcher : silence.matchers)
        matchers += (matchers.empty() ? "" : ",") + matcher.name() + std::string(model::matcherOperator(matcher.type())) +
            matcher.value();
    const auto time = [](Time t) { return formatRfc3339Nano({std::chrono::floor<std::chrono::seconds>(t), 0}); };
    m_host.trace().log("info", "silences", what,
        {{"Id", silence.id}, {"CreatedBy", silence.createdBy}, {"Comment", silence.comment},
            {"StartsAt", time(silence.startsAt)}, {"EndsAt", time(silence.endsAt)}, {"Matchers", std::move(matchers)}});
}

Fields Silences::describe(const SilenceRecord& record, const Fields& extra) const
{
    const auto& silence = record.silence;
    Fields fields{{"id", silence.id}, {"matchers", silencerules::matchersText(record.mesh.silence())},
        {"starts", formatRfc3339Milli(silence.startsAt)}, {"ends", formatRfc3339Milli(silence.endsAt)},
        {"created_by", silence.createdBy}, {"comment", silence.comment},
        {"state", std::string(silenceStateName(silence.stateAt(m_upkeep.now())))}};
    fields.insert(fields.end(), extra.begin(), extra.end());
    return fields;
}

/// What somebody should know about a silence that came by gossip; mostly nothing.
std::string Silences::remarkOn(const SilenceRecord& record, bool isNew) const
{
    const auto& silence = record.silence;
    if (record.flaw)
        return "Its matchers are not valid, so it silences nothing: " + record.flaw->message + ".";
    if (silence.matchers.empty() && silence.furtherSets.empty())
        return "It has no matchers, so it silences nothing here. An Alertmanager before 0.32 silences every alert with "
               "it.";
    // A peer may send any time, and the distance to a very early one overflows.
    const auto age = m_upkeep.now() - std::max(silence.updatedAt, m_began);
    if (isNew && silence.stateAt(m_upkeep.now()) == SilenceState::Active && age > m_retention && silence.updatedAt >= m_began)
        return "It was last changed " + formatDuration(std::chrono::floor<std::chrono::seconds>(age)) +
            " ago, and this node did not know it. Expired silences are deleted after " + formatDuration(m_retention) +
            " (--data.retention). An Alertmanager that was away for longer brings back silences that had expired.";
    return {};
}

bool Silences::mergeOne(pb::MeshSilence mesh, Time now)
{
    if (fromTimestamp(mesh.expires_at()) < now)
        return false;
    silencerules::upgradeComments(*mesh.mutable_silence());
    const auto* stored = m_table.find(mesh.silence().id());
    if (stored && stored->silence.updatedAt >= fromTimestamp(mesh.silence().updated_at()))
        return false;
    if (m_table.put(std::move(mesh)).flaw)
        ++m_flawsMerged;
    return true;
}

const Silence* Silences::find(const std::string& id) const
{
    const auto began = m_upkeep.elapsed();
    const auto* record = m_table.find(id);
    m_upkeep.countQuery(began);
    return record ? &record->silence : nullptr;
}

const SilenceTable::Records& Silences::all() const
{
    m_upkeep.countQuery(m_upkeep.elapsed());
    return m_table.records();
}

const pb::Silence* Silences::stored(const std::string& id) const
{
    const auto* record = m_table.find(id);
    return record ? &record->mesh.silence() : nullptr;
}

std::string Silences::marshal() const
{
    std::string out;
    for (const auto& [id, record] : m_table.records())
        appendRecord(out, record.mesh);
    return out;
}

Result<Silences::Records> Silences::decode(std::string_view bytes)
{
    Records records;
    const auto decoded = readRecords<pb::MeshSilence>(bytes, meshSilenceLayout(), [&](pb::MeshSilence mesh) -> Status {
        if (!mesh.has_silence())
            return fail(ErrorKind::InvalidInput, "invalid state");
        silencerules::completeTimes(mesh);
        auto id = mesh.silence().id();
        records[std::move(id)] = std::move(mesh); // of one id the last counts
        return {};
    });
    HALAB_TRY(decoded);
    return records;
}

Result<int> Silences::countActiveIn(std::string_view bytes, Time now)
{
    auto records = decode(bytes);
    HALAB_TRY(records);
    return int(std::ranges::count_if(*records, [&](const auto& entry) {
        const auto& silence = entry.second.silence();
        return fromTimestamp(silence.starts_at()) <= now && now < fromTimestamp(silence.ends_at());
    }));
}

Status Silences::merge(std::string_view bytes, const std::string& from)
{
    auto records = decode(bytes);
    HALAB_TRY(records);
    const auto now = m_upkeep.now();
    for (auto& [id, mesh] : *records) {
        const bool isNew = !m_table.find(id);
        const bool isCleaned = silencerules::cleanTexts(*mesh.mutable_silence());
        if (!mergeOne(std::move(mesh), now))
            continue;
        m_upkeep.storeSoon([this] { return marshal(); });
        const auto& record = *m_table.find(id);
        auto remark = remarkOn(record, isNew);
        if (!remark.empty())
            m_host.trace().log("warn", "silences", remark, {{"silence_id", id}, {"from", from}});
        const auto event =
            m_host.trace().record(kind::silenceMerged, describe(record, {{"from", from}}), {}, std::move(remark));
        const auto because = m_host.trace().because(event);
        std::string cleaned;
        if (isCleaned)
            appendRecord(cleaned, record.mesh);
        const auto news = isCleaned ? std::string_view(cleaned) : bytes;
        if (news.size() <= oversizeBytes && m_host.trace().isHeard(kind::log))
            m_host.trace().log(
                "debug", "silences", "Gossiping new silence", {{"silence", formatGossipRecord(record.mesh, m_traits)}});
        m_upkeep.gossipOn(news); // once for each record that was news
    }
    return {};
}

} // namespace halab::alertmanager
