// GET and POST /alerts, GET /alerts/groups.

#include "alertmanager/api/answers.h"
#include "alertmanager/api/api.h"
#include "alertmanager/api/listing.h"
#include "alertmanager/api/models.h"
#include "alertmanager/api/query.h"
#include "alertmanager/notify/stages/mute_stages.h"
#include "base/json.h"
#include "base/rfc3339.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

namespace halab::alertmanager {

namespace {

/// Of an alert outside of its groups.
const std::vector<std::string> noIntervals;

/// `mutedBy`: the time intervals that mute the alert's group; nullptr where the release does not tell.
void writeAlert(json::Writer& writer, const Alert& alert, std::uint64_t fingerprint, const AlertStatus& status,
    const std::vector<std::string>& receivers, const std::vector<std::string>* mutedBy)
{
    writer.beginObject().key("annotations");
    writer.objectOf(alert.annotations);
    writer.field("endsAt", formatRfc3339Milli(alert.endsAt))
        .field("fingerprint", model::fingerprintText(fingerprint))
        .key("receivers")
        .beginArray();
    for (const auto& name : receivers)
        writer.beginObject().field("name", name).endObject();
    writer.endArray()
        .field("startsAt", formatRfc3339Milli(alert.startsAt))
        .key("status")
        .beginObject()
        .key("inhibitedBy");
    writer.stringArray(status.inhibitedBy);
    if (mutedBy) {
        writer.key("mutedBy");
        writer.stringArray(*mutedBy);
    }
    writer.key("silencedBy");
    writer.stringArray(status.silencedBy);
    writer.field("state", alertStateName(mutedBy && !mutedBy->empty() ? AlertState::Suppressed : status.state))
        .endObject()
        .field("updatedAt", formatRfc3339Milli(alert.updatedAt));
    if (!alert.generatorUrl.empty())
        writer.field("generatorURL", alert.generatorUrl);
    writer.key("labels");
    writer.objectOf(alert.labels);
    writer.endObject();
}

/// Which alerts are asked for.
struct AlertFilter {
    std::vector<model::Matcher> matchers;
    bool active = true, silenced = true, inhibited = true;

    bool takes(const Alert& alert, const AlertStatus& status) const
    {
        return (active || status.state != AlertState::Active) && (silenced || status.silencedBy.empty()) &&
            (inhibited || status.inhibitedBy.empty()) && api::matchesFilter(matchers, alert.labels);
    }
};

AlertFilter alertFilter(const api::Query& query, std::vector<model::Matcher> matchers)
{
    return {.matchers = std::move(matchers),
        .active = query.boolean("active", true),
        .silenced = query.boolean("silenced", true),
        .inhibited = query.boolean("inhibited", true)};
}

Alert makeAlert(api::PostableAlert& posted, Time now, Duration resolveTimeout)
{
    Alert alert;
    alert.labels = std::move(posted.labels);
    alert.annotations = posted.annotations;
    alert.annotationsGiven = posted.annotationsGiven;
    alert.startsAt = posted.startsAt;
    alert.endsAt = posted.endsAt;
    alert.generatorUrl = std::move(posted.generatorUrl);
    alert.updatedAt.instant = now;
    if (isZero(alert.startsAt.instant))
        alert.startsAt = isZero(alert.endsAt.instant) ? ZonedTime{.instant = now} : alert.endsAt;
    if (isZero(alert.endsAt.instant)) {
        alert.timeout = true;
        alert.endsAt = {.instant = now + resolveTimeout, .offsetSeconds = 0};
    }
    return alert;
}

} // namespace

model::Labels receiverLabels(const ReceiverConfig& receiver)
{
    std::vector<model::Labels::Pair> pairs(receiver.labels.begin(), receiver.labels.end());
    if (!receiver.labels.contains("name"))
        pairs.emplace_back("name", receiver.name);
    return model::Labels::from(std::move(pairs));
}

const AlertStatus& ApiV2::refreshedStatus(const Alert& alert, std::uint64_t fingerprint)
{
    m_running->inhibitor.inhibition(alert.labels, fingerprint);
    return m_parts.marker.setSilenced(fingerprint, m_parts.silences.mutes(alert.labels));
}

api::DeferredResponse ApiV2::getAlerts(const http::Request& request, const std::string&)
{
    const api::Query query(request.query);
    auto matchers = readFilter(query);
    if (!matchers)
        return matchers.error();
    const auto receiver = readReceivers(query);
    if (!receiver)
        return receiver.error();
    const auto write = [this, receiver = *receiver, filter = alertFilter(query, std::move(*matchers)),
                           now = m_parts.host.clock().now()](json::Writer& writer, const Alert& alert) {
        std::vector<std::string> receivers;
        for (const auto* route : m_running->dispatcher.route().match(alert.labels))
            receivers.push_back(route->options().receiver);
        if (std::ranges::none_of(receivers, std::cref(receiver)))
            return;
        if (!isZero(alert.endsAt.instant) && alert.endsAt.instant < now)
            return;
        const auto fingerprint = alert.fingerprint();
        const auto& status = refreshedStatus(alert, fingerprint);
        if (filter.takes(alert, status))
            writeAlert(writer, alert, fingerprint, status, receivers, m_parts.traits.reportsMutedBy ? &noIntervals : nullptr);
    };
    return api::listAlerts(*this, m_parts.alerts, write, api::jsonAnswer);
}

namespace {

/// Writes groups, each with its alerts; one without any is left out.
class GroupWriter {
public:
    explicit GroupWriter(bool hasRouteLabels)
        : m_hasRouteLabels(hasRouteLabels)
    {
    }

    void alert(json::Writer& writer, const AggregationGroup& group, const Alert& alert, std::uint64_t fingerprint,
        const AlertStatus& status, const std::vector<std::string>& receivers, const std::vector<std::string>* mutedBy)
    {
        const auto& receiver = group.route().options().receiver;
        if (!m_isOpen || m_route != group.route().index() || m_labels != group.labels()) {
            close(writer);
            m_isOpen = true;
            m_route = group.route().index();
            m_labels = group.labels();
            m_receiver = receiver;
            m_routeLabels = group.routeLabels(false);
            writer.beginObject().key("alerts").beginArray();
        }
        writeAlert(writer, alert, fingerprint, status, receivers, mutedBy);
    }
    void close(json::Writer& writer)
    {
        if (!std::exchange(m_isOpen, false))
            return;
        json::Writer labels, receiver;
        labels.objectOf(m_labels);
        receiver.beginObject().field("name", m_receiver).endObject();
        writer.endArray()
            .key("labels")
            .raw(api::htmlAsWritten(labels.text()))
            .key("receiver")
            .raw(api::htmlAsWritten(receiver.text()));
        if (m_hasRouteLabels) {
            json::Writer routeLabels;
            routeLabels.objectOf(m_routeLabels);
            writer.key("routeLabels").raw(api::htmlAsWritten(routeLabels.text()));
        }
        writer.endObject();
    }

private:
    bool m_hasRouteLabels, m_isOpen = false;
    Annotations m_routeLabels;
    int m_route = -1;
    model::Labels m_labels;
    std::string m_receiver;
};

} // namespace

api::Checked<ApiV2::TakesReceiver> ApiV2::readReceivers(const api::Query& query) const
{
    const auto name = query.receiver();
    if (!name)
        return std::unexpected(name.error());
    if (!m_parts.traits.hasReceiverLabels)
        return TakesReceiver([name = *name](const std::string& receiver) { return !name || name->matches(receiver); });
    auto matchers = query.receiverMatchers(m_parts.matcherMode);
    if (!matchers)
        return std::unexpected(matchers.error());
    return TakesReceiver([this, name = *name, matchers = std::move(*matchers)](const std::string& receiver) {
        if (name && !name->matches(receiver))
            return false;
        const auto* config = matchers.empty() ? nullptr : m_running->config.receiver(receiver);
        return !config || model::matchesAll(matchers, receiverLabels(*config));
    });
}

api::DeferredResponse ApiV2::getGroups(const http::Request& request, const std::string&)
{
    const api::Query query(request.query);
    auto matchers = readFilter(query);
    if (!matchers)
        return matchers.error();
    const auto receiver = readReceivers(query);
    if (!receiver)
        return receiver.error();
    const auto isShown = [receiver = *receiver](const Route& route) { return receiver(route.options().receiver); };
    const bool tellsMutedBy = m_parts.traits.reportsMutedBy;
    const bool takesMuted = !tellsMutedBy || query.boolean("muted", true);
    const auto begin = [this, isShown, tellsMutedBy, takesMuted, filter = alertFilter(query, std::move(*matchers)),
                           now = m_parts.host.clock().now()]() -> api::BatchWriter {
        const auto mutedBy = [this, now](const AggregationGroup& group) {
            const auto& options = group.route().options();
            return intervalsThatMute(m_running->config, options.muteTimeIntervals, options.activeTimeIntervals, now);
        };
        return [=, this, groups = GroupWriter(m_parts.traits.hasRouteLabels), place = Dispatcher::Place()](json::Writer& writer) mutable {
            const auto visit = [&](const AggregationGroup& group, const Alert& alert) {
                if (alert.isResolvedAt(now))
                    return;
                const auto fingerprint = alert.fingerprint();
                const auto& status = refreshedStatus(alert, fingerprint);
                if (!filter.takes(alert, status))
                    return;
                std::multiset<std::string> receivers; // of all groups that it is in
                for (const auto* route : m_running->dispatcher.route().match(alert.labels))
                    if (isShown(*route))
                        receivers.insert(route->options().receiver);
                const auto intervals = tellsMutedBy ? mutedBy(group) : std::vector<std::string>();
                groups.alert(writer, group, alert, fingerprint, status, {receivers.begin(), receivers.end()},
                    tellsMutedBy ? &intervals : nullptr);
            };
            const auto enters = [&](const AggregationGroup& group) {
                return isShown(group.route()) && (takesMuted || mutedBy(group).empty());
            };
            if (m_running->dispatcher.walk(place, api::itemsPerBatch, enters, visit))
                return true;
            groups.close(writer);
            return false;
        };
    };
    return api::listInBatches(*this, begin, api::jsonAnswer);
}

api::DeferredResponse ApiV2::postAlerts(const http::Request& request, const std::string&)
{
    const auto read = [&traits = m_parts.traits](std::string_view body) { return api::readAlerts(body, traits); };
    return insert(request, read, "v2", [](const std::string& errors) {
        return errors.empty() ? api::emptyAnswer() : api::handlerError(400, errors);
    });
}

/// Alerts on their way into the store.
struct ApiV2::Posting {
    std::string version, from;
    Time now;
    api::Checked<std::vector<api::PostableAlert>> alerts;
    std::size_t next = 0;
    int firing = 0, resolved = 0;
    std::string errors;
};

api::DeferredResponse ApiV2::insert(
    const http::Request& request, ReadAlerts read, const std::string& version, FinishInsert finish)
{
    const auto posting = std::make_shared<Posting>();
    posting->version = version;
    posting->from = m_parts.host.network().nameOf(request.peer);
    posting->now = m_parts.host.clock().now();
    auto step = [this, posting, finish = std::move(finish)]() -> std::optional<http::Response> {
        if (!posting->alerts)
            return posting->alerts.error();
        if (insertSome(*posting))
            return std::nullopt;
        return finish(posting->errors);
    };
    constexpr std::size_t readAtOnce = 256 * 1024; // a Prometheus sends 64 alerts, which are a tenth of that
    if (request.body.size() > readAtOnce)
        return {[posting, body = request.body, read = std::move(read)] { posting->alerts = read(body); }, step};
    posting->alerts = read(request.body);
    return api::DeferredResponse(std::move(step));
}

/// False when all are in.
bool ApiV2::insertSome(Posting& posting)
{
    auto& metrics = m_parts.metrics;
    const auto resolveTimeout = m_running->config.resolveTimeout();
    auto& alerts = *posting.alerts;
    const auto end = std::min(alerts.size(), posting.next + api::itemsPerBatch);
    for (; posting.next < end; ++posting.next) {
        auto alert = makeAlert(alerts[posting.next], posting.now, resolveTimeout);
        ++(alert.endsAt.instant > posting.now ? posting.firing : posting.resolved);
        if (const auto valid = validateAlert(alert, m_parts.matcherMode); !valid) {
            posting.errors += (posting.errors.empty()    ? ""
                                      : m_parts.traits.joinsErrorsByLine ? "\n"
                                                                         : "; ") +
                valid.error().message;
            metrics
                .counter("alertmanager_alerts_invalid_total", "The total number of received alerts that were invalid.",
                    {"version"}, {posting.version})
                .add();
            continue;
        }
        take(std::move(alert), posting.from);
    }
    if (end < alerts.size())
        return true;
    const auto count = [&](const char* status, int number) {
        if (number > 0)
            metrics
                .counter("alertmanager_alerts_received_total", "The total number of received alerts.",
                    {"status", "version"}, {status, posting.version})
                .add(number);
    };
    count("firing", posting.firing);
    count("resolved", posting.resolved);
    return false;
}

void ApiV2::take(Alert alert, const std::string& from)
{
    auto& trace = m_parts.host.trace();
    alert.received = trace.recordHeard(kind::alertReceived, [&]() -> Fields {
        return {{"from", from}, {"alertname", std::string(alert.labels.get(model::alertNameLabel))},
            {"labels", alert.labels.toString()}, {"instance", std::string(alert.labels.get("instance"))},
            {"fingerprint", model::fingerprintText(alert.fingerprint())},
            {"status", std::string(alert.isResolvedAt(m_parts.host.clock().now()) ? "resolved" : "firing")},
            {"valid_for", seconds(alert.endsAt.instant.time_since_epoch()) - seconds(m_parts.host.clock().now().time_since_epoch())}};
    });
    const auto because = trace.because(alert.received);
    m_parts.alerts.put(std::move(alert));
}

} // namespace halab::alertmanager
