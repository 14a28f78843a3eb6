#pragma once

// API v2: the HTTP interface that Prometheus, amtool and people use.
// Source: Alertmanager 0.25 api/v2/api.go and its OpenAPI description (spec §5.1, §5.2).

#include "alertmanager/alert.h"
#include "alertmanager/api/deferred_response.h"
#include "alertmanager/api/models.h"
#include "alertmanager/api/query.h"
#include "alertmanager/api/silence_change_batcher.h"
#include "alertmanager/api/version.h"
#include "alertmanager/gossip/peer.h"
#include "alertmanager/config/config.h"
#include "alertmanager/dispatch/dispatcher.h"
#include "alertmanager/inhibit/inhibitor.h"
#include "alertmanager/provider/alerts.h"
#include "alertmanager/provider/marker.h"
#include "alertmanager/silence/silences.h"
#include "base/url.h"
#include "exposition/registry.h"
#include "host/host.h"
#include "host/http/message.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

class ApiV2 {
public:
    struct Parts {
        Host& host;
        AlertStore& alerts;
        Silences& silences;
        Marker& marker;
        Peer* peer = nullptr; ///< nullptr: not clustered
        exposition::Registry& metrics;
        MatcherMode matcherMode; ///< how filters and label names are read
        const Traits& traits;
    };
    /// What a reload replaces.
    struct Running {
        const Config& config;
        Dispatcher& dispatcher;
        Inhibitor& inhibitor;
    };

    explicit ApiV2(Parts parts);

    /// Before the first request, and after each reload. nullptr while there is nothing.
    void update(const Running* running)
    {
        m_running = running;
        ++m_updates;
    }
    const Running* running() const { return m_running; }
    /// Grows with each update, so that an answer made in turns notices one.
    int updates() const { return m_updates; }

    /// Answers a request whose path begins with /api/v2/; `path` is what follows /api/v2.
    api::DeferredResponse handle(const http::Request& request, std::string_view path);

    using ReadAlerts = std::function<api::Checked<std::vector<api::PostableAlert>>(std::string_view body)>;
    using FinishInsert = std::function<http::Response(const std::string& errors)>;
    /// Takes in the valid ones of what `read` finds in a request's body, of a client of this `version` ("v1", "v2").
    /// `finish` gets the complaints about the others, joined as the release does.
    api::DeferredResponse insert(
        const http::Request& request, ReadAlerts read, const std::string& version, FinishInsert finish);

    /// Where both versions change silences.
    api::SilenceChangeBatcher& silenceChanges() { return m_silenceChanges; }

private:
    using Method = api::DeferredResponse (ApiV2::*)(const http::Request&, const std::string& parameter);
    struct Operation {
        std::string_view method;
        std::string_view path; ///< with {id} at the end for a parameter
        Method handler;
        const char* label; ///< in metrics
        const char* body = nullptr; ///< what the body is called, for operations that have one
    };
    static const std::vector<Operation>& operations();

    api::DeferredResponse dispatch(const http::Request& request, std::string_view path);
    void observe(const char* handler, const std::string& method, int status, Duration took);
    http::Response answerPreflight(const http::Request& request, std::string_view path);

    api::DeferredResponse getStatus(const http::Request&, const std::string&);
    api::DeferredResponse getReceivers(const http::Request&, const std::string&);
    api::DeferredResponse getAlerts(const http::Request&, const std::string&);
    api::DeferredResponse postAlerts(const http::Request&, const std::string&);
    api::DeferredResponse getGroups(const http::Request&, const std::string&);
    api::DeferredResponse getSilences(const http::Request&, const std::string&);
    api::DeferredResponse postSilence(const http::Request&, const std::string&);
    api::DeferredResponse getSilence(const http::Request&, const std::string& id);
    api::DeferredResponse deleteSilence(const http::Request&, const std::string& id);

    /// `filter`; what both ways of reading it disagree about is logged.
    api::Checked<std::vector<model::Matcher>> readFilter(const api::Query& query) const;
    using TakesReceiver = std::function<bool(const std::string& name)>;
    /// `receiver` and `receiver_matchers`.
    api::Checked<TakesReceiver> readReceivers(const api::Query& query) const;
    /// Evaluates inhibition and silences now, so that the answer is not older than the question.
    const AlertStatus& refreshedStatus(const Alert& alert, std::uint64_t fingerprint);
    struct Posting;
    bool insertSome(Posting& posting);
    void take(Alert alert, const std::string& from);

    Parts m_parts;
    const Running* m_running = nullptr;
    int m_updates = 0;
    api::SilenceChangeBatcher m_silenceChanges;
    Time m_started;
};

/// By which receivers can be asked for: their name is one.
model::Labels receiverLabels(const ReceiverConfig& receiver);

} // namespace halab::alertmanager
