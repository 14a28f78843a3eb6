#pragma once

// Keeps a cache of one Kubernetes resource type up to date: lists the objects, then watches them for changes.
// https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes

#include "host/host.h"
#include "prometheus/discovery/kubernetes/objects.h"
#include "prometheus/services.h"

#include <functional>
#include <string>

namespace halab::prometheus::kubernetes {

/// Selects the objects to list and watch.
struct WatchedResource {
    /// The URL path of the resource's API group and version, such as "/api/v1" or "/apis/discovery.k8s.io/v1".
    std::string apiPath;
    std::string plural; ///< The resource's plural name in the API path, such as "pods".
    std::string nameSpace; ///< The namespace to watch. Empty means all namespaces.
    std::string labelSelector, fieldSelector;
};

class ResourceWatch {
public:
    struct Listener {
        /// Called with "add", "update" or "delete" for each change, and once with "list" when the first list is
        /// complete.
        std::function<void(const char* event)> onChange;
        std::function<void(const std::string& error)> onError;
    };

    /// Creates a watch that stores the Kubernetes objects of `resource` in `cache`. The cache may be shared with the
    /// watches of other namespaces. All arguments passed by reference must outlive the watch.
    ResourceWatch(Services& services, outbound::Client& client, Url server, WatchedResource resource,
        ObjectCache& cache, Listener listener);

    void start() { requestListPage({}); }
    /// Returns true once the initial list of objects has been fully received from the Kubernetes API.
    bool hasSynced() const { return m_hasSynced; }
    const std::string& nameSpace() const { return m_resource.nameSpace; }

private:
    http::ClientRequest makeRequest(QueryValues query) const;
    void recordRequestMetrics(const Result<http::Response>& response, Duration startedAt) const;
    void requestListPage(const std::string& continueToken);
    void onListResponse(const Result<http::Response>& response);
    void applyListToCache();
    /// Schedules a new list request, to be sent outside the current response callback. The request is delayed if the
    /// watch ended almost immediately.
    void scheduleRelist();
    void startWatch();
    void onWatchData(const std::string& bytes);
    /// Applies one watch event to the cache. Returns false if the objects must be listed again.
    bool applyEvent(std::string_view line);
    void onWatchEnded(const Result<http::Response>& response);
    /// Reports `error` to the listener, and schedules a new list request to the Kubernetes API with exponential
    /// backoff.
    void failAndRetry(const std::string& error);

    Services& m_services;
    outbound::Client& m_client;
    Url m_server;
    WatchedResource m_resource;
    ObjectCache& m_objects;
    Listener m_listener;
    ObjectCache m_listedObjects; ///< The objects from the pages of the list response that have arrived so far.
    /// The resourceVersion of the latest known change, from which the next watch starts.
    std::string m_resourceVersion;
    std::string m_buffer; ///< a partly received event
    bool m_hasSynced = false, m_needsRelist = false;
    Duration m_backoff{};
    /// When the last list request and the last watch request were sent, as values of Clock::elapsed().
    Duration m_listStartedAt{}, m_watchStartedAt{};
    Timer m_retryTimer;
    Call m_pendingRequest;
};

} // namespace halab::prometheus::kubernetes
