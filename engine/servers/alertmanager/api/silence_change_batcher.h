#pragma once

// Applies the changes to silences that clients request through either API version.

#include "alertmanager/api/deferred_response.h"
#include "alertmanager/silence/silences.h"
#include "host/host.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace halab::alertmanager::api {

/// Collects the silence changes that the API receives in one event loop iteration. Saves them with a single disk write,
/// and then sends the responses. Batching helps because even a tiny synced write takes milliseconds.
class SilenceChangeBatcher {
public:
    /// Applies one change and returns its response.
    using Change = std::function<http::Response()>;
    /// Builds the response for a change that could not be stored.
    using StoreErrorHandler = std::function<http::Response(const Error&)>;

    SilenceChangeBatcher(Host& host, Silences& silences)
        : m_host(host)
        , m_silences(silences)
    {
    }

    /// Queues `change` and returns its deferred response. If storing fails, the change is rolled back and
    /// `onStoreError` builds the response instead.
    DeferredResponse enqueue(Change change, StoreErrorHandler onStoreError);

private:
    struct PendingChange {
        Change change;
        StoreErrorHandler onStoreError;
        EventId cause = 0;
        std::optional<http::Response> response;
    };

    void applyPending();

    Host& m_host;
    Silences& m_silences;
    std::vector<std::shared_ptr<PendingChange>> m_pending;
    Timer m_applyTimer;
};

} // namespace halab::alertmanager::api
