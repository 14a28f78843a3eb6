// GET and POST /silences, GET and DELETE /silence/{id}.

#include "alertmanager/api/answers.h"
#include "alertmanager/api/api.h"
#include "alertmanager/api/models.h"
#include "alertmanager/api/query.h"
#include "alertmanager/api/silence_views.h"
#include "alertmanager/records.h"
#include "base/gotext.h"
#include "base/json.h"
#include "base/rfc3339.h"

#include <algorithm>
#include <cctype>
#include <map>

namespace halab::alertmanager {

namespace api {

SilenceState silenceState(const Silence& silence, Time now)
{
    if (now < silence.startsAt)
        return SilenceState::Pending;
    return now < silence.endsAt ? SilenceState::Active : SilenceState::Expired;
}

std::string notStoredText(const Error& error)
{
    return "The silence could not be stored, and nothing was changed: " + error.message;
}

namespace {

/// What a silence is sorted by.
struct SilencePlace {
    SilenceState state;
    Duration order; ///< within the state
    std::string id;

    SilencePlace(const Silence& silence, Time now)
        : state(silenceState(silence, now))
        , order((state == SilenceState::Pending ? silence.startsAt : silence.endsAt).time_since_epoch())
        , id(silence.id)
    {
        if (state == SilenceState::Expired)
            order = -order;
    }
    bool operator<(const SilencePlace& other) const
    {
        return state != other.state ? state < other.state : order < other.order;
    }
};

/// First finds the silences and their order, then writes them.
class SilenceList {
public:
    SilenceList(const Silences& silences, Time now, TakesSilence takes, WriteSilence write)
        : m_all(silences.all())
        , m_now(now)
        , m_takes(std::move(takes))
        , m_write(std::move(write))
    {
    }

    bool operator()(json::Writer& writer)
    {
        if (!m_isSorted && findSome())
            return true;
        return writeSome(writer);
    }

private:
    /// False when all are found, and there is time left in the turn.
    bool findSome()
    {
        constexpr std::size_t foundPerTurn = 10 * itemsPerBatch;
        auto at = m_last.empty() ? m_all.begin() : m_all.upper_bound(m_last);
        for (std::size_t i = 0; i < foundPerTurn && at != m_all.end(); ++i, ++at) {
            m_last = at->first;
            if (m_takes(at->second))
                m_places.emplace_back(at->second.silence, m_now);
        }
        if (at != m_all.end())
            return true;
        std::ranges::stable_sort(m_places, std::less<>{});
        m_isSorted = true;
        return m_places.size() > foundPerTurn;
    }

    bool writeSome(json::Writer& writer)
    {
        for (std::size_t i = 0; i < itemsPerBatch && m_written < m_places.size(); ++i, ++m_written)
            if (const auto record = m_all.find(m_places[m_written].id); record != m_all.end()) // it may be gone
                m_write(writer, record->second.silence, record->second.mesh.silence(), m_now);
        return m_written < m_places.size();
    }

    const SilenceTable::Records& m_all;
    Time m_now;
    TakesSilence m_takes;
    WriteSilence m_write;
    std::string m_last; ///< of those looked at
    std::vector<SilencePlace> m_places;
    bool m_isSorted = false;
    std::size_t m_written = 0;
};

} // namespace

DeferredResponse listSilences(
    const ApiV2& api, const Silences& silences, Time now, TakesSilence takes, WriteSilence write, ListResponseBuilder finish)
{
    const auto begin = [&silences, now, takes = std::move(takes), write = std::move(write)]() -> BatchWriter {
        return SilenceList(silences, now, takes, write);
    };
    return listInBatches(api, begin, std::move(finish));
}

} // namespace api

namespace {

void writeSilence(
    json::Writer& writer, const Silence& silence, const pb::Silence& stored, Time now, const Traits& traits)
{
    writer.beginObject()
        .field("id", silence.id)
        .key("status")
        .beginObject()
        .field("state", silenceStateName(api::silenceState(silence, now)))
        .endObject()
        .field("updatedAt", formatRfc3339Milli(silence.updatedAt));
    if (traits.hasSilenceAnnotations && !stored.annotations().empty()) {
        std::map<std::string, std::string> annotations;
        for (const auto& annotation : stored.annotations())
            annotations[annotation.name()] = annotation.value();
        writer.key("annotations").objectOf(annotations);
    }
    writer.field("comment", silence.comment)
        .field("createdBy", silence.createdBy)
        .field("endsAt", formatRfc3339Milli(silence.endsAt))
        .key("matchers");
    if (stored.matchers().empty()) // Go's nil; such a one comes by gossip or from a file
        writer.null();
    else
        writer.beginArray();
    for (const auto& matcher : stored.matchers()) {
        const auto type = matcher.type();
        writer.beginObject()
            .field("isEqual", type == pb::Matcher::EQUAL || type == pb::Matcher::REGEXP)
            .field("isRegex", type == pb::Matcher::REGEXP || type == pb::Matcher::NOT_REGEXP)
            .field("name", matcher.name())
            .field("value", matcher.pattern())
            .endObject();
    }
    if (!stored.matchers().empty())
        writer.endArray();
    writer.field("startsAt", formatRfc3339Milli(silence.startsAt)).endObject();
}

/// Each matcher of the filter must be one of the silence's, letter for letter.
bool holdsAll(const Silence& silence, const std::vector<model::Matcher>& filter)
{
    return std::ranges::all_of(
        filter, [&](const auto& wanted) { return std::ranges::contains(silence.matchers, wanted); });
}

http::Response notStored(const Error& error) { return api::handlerError(500, api::notStoredText(error)); }

http::Response notAUuid(const std::string& id)
{
    return api::validationError(api::invalidFormat, "silenceID in path must be of type uuid: " + goQuote(id));
}

/// The framework's sense of a UUID: either case, the hyphens may be missing.
bool looksLikeUuid(std::string_view text)
{
    static constexpr int groups[] = {8, 4, 4, 4, 12};
    for (const int digits : groups) {
        if (digits != groups[0] && text.starts_with('-'))
            text.remove_prefix(1);
        for (int i = 0; i < digits; ++i, text.remove_prefix(1))
            if (text.empty() || !std::isxdigit(static_cast<unsigned char>(text[0])))
                return false;
    }
    return text.empty();
}

} // namespace

api::DeferredResponse ApiV2::getSilences(const http::Request& request, const std::string&)
{
    const api::Query query(request.query);
    const auto filter = readFilter(query);
    if (!filter)
        return filter.error();
    std::vector<SilenceState> leftOut;
    for (const auto state : {SilenceState::Active, SilenceState::Pending, SilenceState::Expired})
        if (m_parts.traits.isAtLeast(v0_34) && !query.boolean(silenceStateName(state), true))
            leftOut.push_back(state);
    const Time asked = m_parts.host.clock().now();
    return api::listSilences(
        *this, m_parts.silences, asked,
        [filter = *filter, leftOut, asked](const SilenceRecord& record) {
            return holdsAll(record.silence, filter) &&
                std::ranges::find(leftOut, api::silenceState(record.silence, asked)) == leftOut.end();
        },
        [&traits = m_parts.traits](json::Writer& writer, const Silence& silence, const pb::Silence& stored, Time now) {
            writeSilence(writer, silence, stored, now, traits);
        },
        api::jsonAnswer);
}

api::DeferredResponse ApiV2::postSilence(const http::Request& request, const std::string&)
{
    bool annotationsGiven = false;
    auto silence = api::readSilence(request.body, m_parts.traits, &annotationsGiven);
    if (!silence)
        return silence.error();
    if (!m_parts.traits.hasSilenceAnnotations || !annotationsGiven) {
        // Who does not know of them does not take them away either.
        silence->clear_annotations();
        if (const auto* stored = m_parts.silences.stored(silence->id()))
            *silence->mutable_annotations() = stored->annotations();
    }
    const auto starts = fromTimestamp(silence->starts_at());
    const auto ends = fromTimestamp(silence->ends_at());
    if (starts >= ends)
        return api::handlerError(400, "Failed to create silence: start time must be before end time");
    if (ends < m_parts.host.clock().now())
        return api::handlerError(400, "Failed to create silence: end time can't be in the past");
    const auto create = [this, silence = std::move(*silence)] {
        const auto id = m_parts.silences.set(silence);
        if (!id)
            return api::handlerError(id.error().kind == ErrorKind::NotFound ? 404 : 400, id.error().message);
        json::Writer writer;
        writer.beginObject().field("silenceID", *id).endObject();
        return api::jsonAnswer(writer.take());
    };
    // The API's description knows no 500 here, and amtool shows the text of no status that it does not know.
    const auto refuse = [](const Error& error) { return api::handlerError(400, api::notStoredText(error)); };
    return m_silenceChanges.enqueue(create, refuse);
}

api::DeferredResponse ApiV2::getSilence(const http::Request&, const std::string& id)
{
    if (!looksLikeUuid(id))
        return notAUuid(id);
    const auto* silence = m_parts.silences.find(id);
    if (!silence)
        return api::emptyAnswer(404);
    json::Writer writer;
    writeSilence(writer, *silence, *m_parts.silences.stored(id), m_parts.host.clock().now(), m_parts.traits);
    return api::jsonAnswer(writer.take());
}

api::DeferredResponse ApiV2::deleteSilence(const http::Request&, const std::string& id)
{
    if (!looksLikeUuid(id))
        return notAUuid(id);
    const auto expire = [this, id] {
        const auto expired = m_parts.silences.expire(id);
        if (!expired && expired.error().kind == ErrorKind::NotFound && m_parts.traits.returns404ForUnknownSilence)
            return api::emptyAnswer(404);
        return expired ? api::emptyAnswer() : api::handlerError(500, expired.error().message);
    };
    return m_silenceChanges.enqueue(expire, notStored);
}

} // namespace halab::alertmanager
