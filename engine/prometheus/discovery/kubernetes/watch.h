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
struct Resource {
    std::string group; ///< "/api/v1", "/apis/discovery.k8s.io/v1"
    std::string plural; ///< "pods"
    std::string nameSpace; ///< empty = all
    std::string labelSelector, fieldSelector;
};

class Watch {
public:
    struct Listener {
        /// Called with "add", "update" or "delete" for each change, and once with "list" when the first list is
        /// complete.
        std::function<void(const char* what)> changed;
        std::function<void(const std::string& error)> failed;
    };

    /// `cache` may be shared with the watches of other namespaces. All references must outlive the watch.
    Watch(
        Services& services, outbound::Client& client, Url server, Resource resource, Objects& into, Listener listener);

    void begin() { list({}); }
    /// Returns true once the first list is complete.
    bool isComplete() const { return m_isComplete; }
    const std::string& nameSpace() const { return m_resource.nameSpace; }

private:
    http::ClientRequest request(QueryValues query) const;
    void count(const Result<http::Response>& answer, Duration began) const;
    void list(const std::string& next);
    void listed(const Result<http::Response>& answer);
    void replace();
    /// Lists again from the event loop, outside the current response callback. Waits first if the watch ended almost
    /// immediately.
    void listSoon();
    void watch();
    void heard(const std::string& bytes);
    /// Applies one watch event to the cache. Returns false if the objects must be listed again.
    bool heardEvent(std::string_view line);
    void ended(const Result<http::Response>& answer);
    /// Reports the error and lists again, with exponential backoff.
    void failWith(const std::string& error);

    Services& m_services;
    outbound::Client& m_client;
    Url m_server;
    Resource m_resource;
    Objects& m_objects;
    Listener m_listener;
    Objects m_listing; ///< from the pages received so far
    std::string m_version; ///< of the latest known change
    std::string m_buffer; ///< a partly received event
    bool m_isComplete = false, m_isOutdated = false;
    Duration m_patience{};
    Duration m_listedAt{}, m_watchedAt{}; ///< in elapsed time
    Timer m_again;
    Call m_call;
};

} // namespace halab::prometheus::kubernetes
