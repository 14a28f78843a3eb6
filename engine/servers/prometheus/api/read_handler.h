#pragma once

// POST /api/v1/read: samples of the head for another Prometheus. Rules: Prometheus 2.42 storage/remote/read_handler.go.

#include "host/aside.h"
#include "host/http/server.h"
#include "prometheus/services.h"

#include <functional>
#include <map>

namespace halab::prometheus {

class ReadHandler {
public:
    explicit ReadHandler(Services& services);

    /// `done` is called once, perhaps within this call; not at all when this is destroyed. What is read is read now; it
    /// is encoded beside the node's thread.
    void handle(const http::Request& request, const model::Labels& externalLabels, std::function<void(http::Response)> done);

private:
    Services& m_services;
    std::map<std::uint64_t, Call> m_encoding;
    std::uint64_t m_next = 0;
};

} // namespace halab::prometheus
