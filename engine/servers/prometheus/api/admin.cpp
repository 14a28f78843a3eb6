// Below admin/tsdb, open with --web.enable-admin-api alone.

#include "prometheus/api/api.h"

#include "base/gotext.h"
#include "promql/parser.h"

#include <algorithm>
#include <iterator>

namespace halab::prometheus {

namespace {

ApiResult adminDisabled()
{
    return std::unexpected(ApiError{ApiErrorType::Unavailable, "admin APIs disabled"});
}

} // namespace

ApiResult Api::deleteSeries(const ApiParameters& parameters, const http::PathParameters&) const
{
    if (!m_sources.services.options.enableAdminApi)
        return adminDisabled();
    const auto form = parameters.checkedForm();
    HALAB_TRY(form);
    if (form->all("match[]").empty())
        return badData("no match[] parameter provided");
    const auto start = form->time("start", apiTimeMin);
    HALAB_TRY(start);
    const auto end = form->time("end", apiTimeMax);
    HALAB_TRY(end);
    for (const std::string& text : form->all("match[]")) {
        const auto matchers = promql::parseMetricSelector(text, m_sources.services.semantics());
        if (!matchers)
            return invalidParameter("match[]", matchers.error().message);
        // {} selects nothing here, as in the original.
        if (matchers->empty())
            continue;
        const Status deleted
            = m_sources.services.head.deleteSamples(*matchers, start->milliseconds(), end->milliseconds());
        if (!deleted)
            return std::unexpected(ApiError{ApiErrorType::Internal, deleted.error().message});
    }
    return std::string();
}

ApiResult Api::cleanTombstones(const ApiParameters&, const http::PathParameters&) const
{
    if (!m_sources.services.options.enableAdminApi)
        return adminDisabled();
    m_sources.services.head.cleanTombstones();
    return std::string();
}

/// There are no blocks that a snapshot could hold.
ApiResult Api::snapshot(const ApiParameters& parameters, const http::PathParameters&) const
{
    if (!m_sources.services.options.enableAdminApi)
        return adminDisabled();
    const std::string skipHead = parameters.get("skip_head");
    if (!skipHead.empty() && !parseGoBoolean(skipHead))
        return invalidParameter("skip_head",
            "unable to parse boolean: strconv.ParseBool: parsing " + goQuote(skipHead) + ": invalid syntax");
    return std::unexpected(ApiError{ApiErrorType::Internal,
        "create snapshot: this version keeps its samples in memory and in its log, and writes no blocks"});
}

} // namespace halab::prometheus
