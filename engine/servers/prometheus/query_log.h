#pragma once

// The query log (`query_log_file`). It has one line of JSON for each query evaluated for a client or a rule, in the
// format of the emulated release (promql/engine.go, util/logging/file.go).

#include "exposition/registry.h"
#include "host/host.h"
#include "prometheus/traits.h"
#include "promql/query.h"

#include <cstdint>
#include <memory>
#include <string>

namespace halab::prometheus {

/// Identifies the HTTP client or rule group that issued a PromQL query. It is written as one JSON field of the query
/// log entry.
struct QueryOrigin {
    std::string name; ///< The JSON key under which the query log writes the origin: "httpRequest" or "ruleGroup".
    std::string json; ///< The client or rule group as JSON. It is written to the query log under the key `name`.

    static QueryOrigin forClient(const std::string& ip, const std::string& method, const std::string& path);
    static QueryOrigin forRuleGroup(const std::string& file, const std::string& group);
};

struct LoggedQuery {
    std::string text;
    /// The query's time range and step, in milliseconds. A step of 0 means an instant query.
    std::int64_t start = 0, end = 0, step = 0;
    QueryOrigin origin;
};

class QueryLog {
public:
    QueryLog(Host& host, exposition::Registry& metrics, const Traits& traits);

    /// Starts appending to `file`. An empty path disables the log. Called at every reload, so that a rotated file is
    /// created again.
    Status open(const std::string& file);
    bool isOpen() const { return m_file != nullptr; }

    /// Logs one query. `error` is empty if the query succeeded.
    void write(const LoggedQuery& query, const promql::QueryStatistics& statistics, const std::string& error);

private:
    Host& m_host;
    const Traits& m_traits;
    exposition::Scalar& m_enabledGauge;
    exposition::Scalar& m_failureCounter;
    std::unique_ptr<AppendFile> m_file;
};

} // namespace halab::prometheus
